import CZlib
import Foundation

/// How a source file is stored in a database.
package enum SourceEncoding: String {
  case plain
  /// RFC 1950.
  case zlib

  /// The shorter of the two.
  package static func pack(_ content: Data) -> (encoding: SourceEncoding, content: Data) {
    var length = compressBound(uLong(content.count))
    var packed = [UInt8](repeating: 0, count: Int(length))
    let status = content.withUnsafeBytes { source in
      compress2(
        &packed, &length, source.bindMemory(to: UInt8.self).baseAddress, uLong(content.count),
        Z_BEST_COMPRESSION)
    }
    guard status == Z_OK, length < content.count else { return (.plain, content) }
    return (.zlib, Data(packed.prefix(Int(length))))
  }

  /// The file's bytes; nil if they are not what was packed.
  package func unpack(_ packed: Data, size: Int) -> Data? {
    guard self == .zlib else { return packed.count == size ? packed : nil }
    var length = uLong(size)
    var content = [UInt8](repeating: 0, count: size)
    let status = packed.withUnsafeBytes { source in
      uncompress(&content, &length, source.bindMemory(to: UInt8.self).baseAddress, uLong(packed.count))
    }
    return status == Z_OK && length == size ? Data(content) : nil
  }
}
