import Foundation

/// The text of a file, in any of the encodings that spreadsheets, Notepad and PowerShell write.
package struct DecodedText {
  package let text: String
  /// The encoding, if it had to be inferred. The user should check the result.
  package let inferredEncoding: String?

  package init(_ data: Data) throws(FileProblem) {
    if let encoding = Self.wideEncoding(of: data) {
      guard let text = TextEncoding.convert(data, from: encoding) else {
        throw FileProblem(line: nil, reason: "it starts as \(encoding) text, but is damaged or cut short")
      }
      self.init(text, inferredEncoding: nil)
    } else if data.contains(0) {
      throw FileProblem(line: nil, reason: "it is not a text file")
    } else if let text = String(validating: data, as: UTF8.self) {
      self.init(text, inferredEncoding: nil)
    } else if let text = TextEncoding.convert(data, from: "CP949"), Self.looksKorean(text) {
      self.init(text, inferredEncoding: "CP949 (Korean)")
    } else if Self.looksWestern(data), let text = TextEncoding.convert(data, from: "CP1252") {
      self.init(text, inferredEncoding: "Windows-1252 (Western European)")
    } else {
      let lines = data.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
      throw FileProblem(
        line: lines.firstIndex { String(validating: $0, as: UTF8.self) == nil }.map { $0 + 1 },
        reason: "the text is not UTF-8, UTF-16, CP949 or Windows-1252. Save the file as UTF-8")
    }
  }

  /// Reads a file that a person has edited.
  package static func withUnixLineEnds(of file: URL) throws -> String {
    do {
      let text = try DecodedText(InputData.contents(ofFile: file.path)).text
      guard text.utf8.contains(UInt8(ascii: "\r")) else { return text }
      return text.replacing("\r\n", with: "\n").replacing("\r", with: "\n")
    } catch {
      let line = error.line.map { ":\($0)" } ?? ""
      throw UsageError(Text(verbatim: "\(file.path.pathFromCurrentFolder)\(line): \(error.reason)"))
    }
  }

  private init(_ text: String, inferredEncoding: String?) {
    self.text = String(text.unicodeScalars.drop { $0 == "\u{FEFF}" })
    self.inferredEncoding = inferredEncoding
  }

  private static func wideEncoding(of data: Data) -> String? {
    if data.starts(with: [0xFF, 0xFE, 0, 0]) { return "UTF-32LE" }
    if data.starts(with: [0xFF, 0xFE]) { return "UTF-16LE" }
    if data.starts(with: [0xFE, 0xFF]) { return "UTF-16BE" }
    // Without a byte order mark, ASCII characters have a zero in every second byte.
    let start = data.prefix(512).enumerated()
    let odd = start.count { $0.offset % 2 == 1 && $0.element == 0 }
    let even = start.count { $0.offset % 2 == 0 && $0.element == 0 }
    guard max(odd, even) > max(4 * min(odd, even), min(data.count, 512) / 8) else { return nil }
    return odd > even ? "UTF-16LE" : "UTF-16BE"
  }

  /// An accented letter followed by an ASCII letter is valid CP949 too, but gives a lone syllable.
  private static func looksKorean(_ text: String) -> Bool {
    zip(text.unicodeScalars, text.unicodeScalars.dropFirst()).contains { $0.isHangul && $1.isHangul }
  }

  /// Accented letters are rarely adjacent, and a line of valid UTF-8 means that the file is damaged UTF-8.
  private static func looksWestern(_ data: Data) -> Bool {
    data.split { $0 < 0x80 }.allSatisfy { $0.count <= 3 && String(validating: $0, as: UTF8.self) == nil }
  }
}

extension Unicode.Scalar {
  /// Whether this is a precomposed Korean syllable.
  package var isHangul: Bool { (0xAC00...0xD7A3).contains(value) }
}
