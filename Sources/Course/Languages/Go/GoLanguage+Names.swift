extension GoLanguage {
  private static let constants: [Substring: String] = ["None": "nil", "True": "true", "False": "false"]

  /// Python's spelling of code in Go's: `Accepted(index, term)` is `Accepted{index, term}`, and `self.voted_for` is
  /// `votedFor`. A starter's `names.tsv` has the exceptions.
  func spelling(ofBaseSpan span: String) -> String {
    if span.hasPrefix("lab ") { return span.replacing("python", with: id) }
    if span.hasSuffix(".py") || span.hasPrefix("src/") {
      return span.replacing("src/", with: sourceFolder).replacing(".py", with: layout.sourceSuffix)
    }
    let names = span.replacing("self.", with: "")
      .replacing(/\bcontext\.(\w+)/.wordBoundaryKind(.simple)) {
        "ctx." + Self.joined($0.1, isExported: true)
      }
      .replacing(/([A-Z][a-z]\w*)\.([A-Z_]{2,})/) { $0.1 + Self.joined($0.2, isExported: true) }
      .replacing(/\w+/) { word in
        let isCompound = word.0.dropFirst().dropLast().contains("_")
        return Self.constants[word.0]
          ?? (isCompound ? Self.joined(word.0, isExported: false) : String(word.0))
      }
    guard let call = names.wholeMatch(of: /([A-Z][a-z]\w*)\(([^()]*)\)/) else { return names }
    return
      "\(call.1){\(call.2.replacing(/(\w+)=/) { $0.1.prefix(1).uppercased() + $0.1.dropFirst() + ": " })}"
  }

  private static func joined(_ name: Substring, isExported: Bool) -> String {
    let words = name.lowercased().split(separator: "_").map {
      $0 == "id" ? "ID" : $0.prefix(1).uppercased() + $0.dropFirst()
    }
    return isExported ? words.joined() : (words.first?.lowercased() ?? "") + words.dropFirst().joined()
  }
}
