import Archives
import Foundation

/// How a source file is stored in a database.
package enum SourceEncoding: String {
  case plain
  /// RFC 1950.
  case zlib

  /// The shorter of the two.
  package static func pack(_ content: Data) -> (encoding: SourceEncoding, content: Data) {
    let packed = Zlib.compress(content, as: .zlib)
    return packed.count < content.count ? (.zlib, packed) : (.plain, content)
  }

  /// The file's bytes; nil if they are not what was packed.
  package func unpack(_ packed: Data, size: Int) -> Data? {
    let content = self == .zlib ? try? Zlib.decompress(Array(packed), as: .zlib, maxBytes: size) : packed
    return content?.count == size ? content : nil
  }
}
