/// Reads message catalogs in gettext's PO format.
package enum Catalog {
  /// The translations by their English text. Comments, the header and empty translations are skipped.
  package static func entries(in text: String) -> [String: String] {
    var pairs: [(english: [UInt8], translation: [UInt8]?)] = []
    for line in text.utf8.split(whereSeparator: { $0 == 10 || $0 == 13 })
    where line.first != UInt8(ascii: "#") {
      if line.starts(with: "msgid ".utf8) { pairs.append(([], nil)) }
      guard let last = pairs.indices.last else { continue }
      if line.starts(with: "msgstr ".utf8) { pairs[last].translation = [] }
      // A long text continues on the following lines.
      if pairs[last].translation == nil {
        pairs[last].english += quoted(line)
      } else {
        pairs[last].translation? += quoted(line)
      }
    }
    var entries: [String: String] = [:]
    for case (let english, let translation?) in pairs where !english.isEmpty && !translation.isEmpty {
      entries[String(decoding: english, as: UTF8.self)] = String(decoding: translation, as: UTF8.self)
    }
    return entries
  }

  private static func quoted(_ line: Substring.UTF8View) -> [UInt8] {
    var text: [UInt8] = []
    var isEscaped = false
    for byte in line.drop(while: { $0 != UInt8(ascii: "\"") }).dropFirst() {
      if !isEscaped && byte == UInt8(ascii: "\"") { break }
      if isEscaped || byte != UInt8(ascii: "\\") {
        text.append(isEscaped && byte == UInt8(ascii: "n") ? 10 : byte)
      }
      isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
    }
    return text
  }
}
