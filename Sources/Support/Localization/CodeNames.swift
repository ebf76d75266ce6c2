/// What the code spans of handouts and messages are called in another programming language.
package struct CodeNames: Sendable {
  /// The replacements by the original span, both without backticks.
  package let replacements: [String: String]
  /// Applied to every span after the `replacements`, for a language that derives its names from another's.
  package var respelling: (@Sendable (String) -> String)?

  /// Reads lines of a span, a tab and its replacement. Other lines are comments.
  package init(table: String = "") {
    replacements = table.split(whereSeparator: \.isNewline).reduce(into: [:]) { replacements, line in
      let cells = line.split(separator: "\t")
      if cells.count == 2 { replacements[String(cells[0])] = String(cells[1]) }
    }
  }

  /// The name of a provided message or status field. Its row's key is `@LABEL`, or `@PROGRAM/LABEL` for one program.
  package func label(_ label: String, in program: String) -> String {
    replacements.isEmpty ? label : replacements["@\(program)/\(label)"] ?? replacements["@" + label] ?? label
  }

  /// Replaces each span between backticks that is in the table as a whole.
  package func applied(to text: String) -> String {
    guard !replacements.isEmpty || respelling != nil, text.utf8.contains(UInt8(ascii: "`")) else {
      return text
    }
    var pieces = text.utf8.split(separator: UInt8(ascii: "`"), omittingEmptySubsequences: false)
      .map { String(Substring($0)) }
    for index in stride(from: 1, to: pieces.count - 1, by: 2) {
      let replaced = replacements[pieces[index]] ?? pieces[index]
      pieces[index] = respelling?(replaced) ?? replaced
    }
    return pieces.joined(separator: "`")
  }
}
