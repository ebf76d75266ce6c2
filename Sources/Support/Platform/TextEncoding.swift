import Foundation
import Glibc

/// Converts text with the system's tables, because Foundation on Linux lacks CP949.
package enum TextEncoding {
  /// The text that `data` holds in an encoding of that name; nil if it is not valid there.
  package static func convert(_ data: Data, from encoding: String) -> String? {
    let converter = iconv_open("UTF-8", encoding)
    guard converter != iconv_t(bitPattern: -1) else { return nil }
    defer { iconv_close(converter) }
    var input = data.map(CChar.init(bitPattern:))
    var output = [CChar](repeating: 0, count: 3 * input.count + 1)
    var (inputLeft, outputLeft) = (input.count, output.count)
    let status = input.withUnsafeMutableBufferPointer { input in
      output.withUnsafeMutableBufferPointer { output in
        var (source, target) = (input.baseAddress, output.baseAddress)
        return iconv(converter, &source, &inputLeft, &target, &outputLeft)
      }
    }
    guard status != -1 else { return nil }
    return String(decoding: output.dropLast(outputLeft).map(UInt8.init(bitPattern:)), as: UTF8.self)
  }
}
