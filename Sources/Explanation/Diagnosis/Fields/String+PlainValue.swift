extension StringProtocol {
  /// A reflected value without its language's notation, so that it can be compared with a status or a subject.
  ///
  /// Python's `'n1'`, `None`, `True`, `Role.LEADER` and `set()` become `n1`, `none`, `true`, `leader` and `[]`.
  var plainValue: String {
    switch self {
    case "None", "True", "False": return lowercased()
    case "{}", "()", "set()": return "[]"
    default: break
    }
    if utf8.first == UInt8(ascii: "'"), utf8.count > 1, utf8.reversed().first == UInt8(ascii: "'") {
      return String(dropFirst().dropLast())
    }
    guard first?.isUppercase == true, let dot = firstIndex(of: ".") else { return String(self) }
    let member = self[index(after: dot)...]
    let isEnum = self[..<dot].allSatisfy(\.isLetter) && member.allSatisfy { $0.isUppercase || $0 == "_" }
    return isEnum ? member.lowercased().filter { $0 != "_" } : String(self)
  }
}
