import Foundation

/// The text of a file that a person has saved.
package enum FileText {
  private static let utf16Marks: [[UInt8]] = [[0xFF, 0xFE], [0xFE, 0xFF]]

  /// Reads UTF-8 with or without a byte order mark, and UTF-16 with one, which PowerShell and Excel write.
  package static func decode(_ data: Data) throws(FileProblem) -> String {
    let isUTF16 = utf16Marks.contains { data.starts(with: $0) }
    // UTF-16 without a mark is valid UTF-8, but has zeros.
    if let text = String(data: data, encoding: isUTF16 ? .utf16 : .utf8), !text.utf8.contains(0) {
      return text
    }
    let lines = data.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    throw FileProblem(
      line: lines.firstIndex { String(validating: $0, as: UTF8.self) == nil }.map { $0 + 1 },
      reason: "it is not UTF-8 text. Save it as UTF-8")
  }

  /// Reads a file, and gives every line a Unix line end. An error names the file.
  package static func withUnixLineEnds(of file: URL) throws(UsageError) -> String {
    do {
      let text = try decode(InputData.contents(ofFile: file.path))
      guard text.utf8.contains(UInt8(ascii: "\r")) else { return text }
      return text.replacing("\r\n", with: "\n").replacing("\r", with: "\n")
    } catch {
      let line = error.line.map { ":\($0)" } ?? ""
      throw UsageError(Text(verbatim: "\(file.path.pathFromCurrentFolder)\(line): \(error.reason)"))
    }
  }
}
