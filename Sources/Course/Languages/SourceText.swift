import Foundation

/// Reads a source file as editors save it.
package enum SourceText {
  /// The lines without a byte order mark or carriage returns; nil unless the file is in UTF-8 or UTF-16.
  package static func lines(of file: Data) -> [String]? {
    let isUTF16 = file.starts(with: [0xFF, 0xFE]) || file.starts(with: [0xFE, 0xFF])
    guard let text = isUTF16 ? String(data: file, encoding: .utf16) : String(validating: file, as: UTF8.self)
    else { return nil }
    let bytes = text.utf8.dropFirst(text.unicodeScalars.first == "\u{FEFF}" ? 3 : 0)
    return bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map {
      String(decoding: $0.dropLast($0.last == UInt8(ascii: "\r") ? 1 : 0), as: UTF8.self)
    }
  }
}
