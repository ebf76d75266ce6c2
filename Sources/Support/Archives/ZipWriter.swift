import Foundation

/// Writes a zip archive with UTF-8 names that depends on its files alone.
package struct ZipWriter {
  /// The archive would need zip64, which not every platform reads.
  package struct TooLarge: Error {}

  private var files: Data = Data()
  private var directory: Data = Data()
  private var count: Int = 0

  package init() {}

  package mutating func add(_ path: String, _ content: Data, mode: Int = 0o644) throws(TooLarge) {
    let deflated = Zlib.compress(content, as: .raw, level: 6)
    guard count < 0xFFFF, files.count + deflated.count + content.count < Int(Int32.max) else {
      throw TooLarge()
    }
    let name = Data(path.utf8)
    // Version 2.0, UTF-8 names, deflate, and the date 1980-01-01.
    var header = Self.bytes([20, 0x800, 8, 0, 0x21], each: 2)
    header += Self.bytes([Zlib.checksum(of: content), deflated.count, content.count], each: 4)
    header += Self.bytes([name.count, 0], each: 2)
    // Made on Unix, as a regular file.
    directory += Data("PK\u{1}\u{2}".utf8) + Self.bytes([0x314], each: 2) + header
    directory +=
      Self.bytes([0, 0, 0], each: 2) + Self.bytes([(0o100000 | mode) << 16, files.count], each: 4) + name
    files += Data("PK\u{3}\u{4}".utf8) + header + name + deflated
    count += 1
  }

  /// The whole archive, which ends with `comment`.
  package func finished(comment: String = "") -> Data {
    var end = Data("PK\u{5}\u{6}".utf8) + Self.bytes([0, 0, count, count], each: 2)
    end += Self.bytes([directory.count, files.count], each: 4) + Self.bytes([comment.utf8.count], each: 2)
    return files + directory + end + Data(comment.utf8)
  }

  /// Little-endian.
  private static func bytes(_ numbers: [Int], each size: Int) -> Data {
    Data(numbers.flatMap { number in (0..<size).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) } })
  }
}
