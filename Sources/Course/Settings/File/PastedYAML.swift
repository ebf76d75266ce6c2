/// Removes what copying from a web page, a chat or a word processor adds to YAML. Every line keeps its number.
enum PastedYAML {
  private static let invisible: Set<Unicode.Scalar> = ["\u{200B}", "\u{2060}", "\u{FEFF}"]

  static func cleaned(_ text: String) -> String {
    guard text.utf8.contains(where: { $0 >= 0x80 || $0 == UInt8(ascii: "`") || $0 == UInt8(ascii: "~") })
    else { return text }
    return text.split(omittingEmptySubsequences: false) { ["\n", "\r\n", "\r"].contains($0) }.map(
      cleaned(line:)
    )
    .joined(separator: "\n")
  }

  private static func cleaned(line: Substring) -> String {
    let plain = String(
      String.UnicodeScalarView(
        line.unicodeScalars.filter { !invisible.contains($0) }
          .map { $0.properties.generalCategory == .spaceSeparator ? " " : $0 }))
    let start = plain.drop { $0 == " " }
    if start.hasPrefix("```") || start.hasPrefix("~~~") { return "" }
    // A title must stay as it is, because other systems find their column by it.
    return line.drop { $0 == " " }.hasPrefix("title: ") ? String(line) : plain
  }
}
