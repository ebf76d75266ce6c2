import CZlib
import Foundation

/// Compresses and decompresses data that is all in memory.
package enum Zlib {
  /// What surrounds the compressed data. The raw value is zlib's `windowBits`.
  package enum Format: Int32 {
    /// Nothing, as in a zip file.
    case raw = -15
    /// The header and checksum of RFC 1950.
    case zlib = 15
    /// The header and checksum of gzip, without a name or a time.
    case gzip = 31
  }

  /// Why data cannot be decompressed.
  package enum Failure: Error {
    case corrupt, truncated, tooLarge
  }

  /// The same bytes always give the same result.
  package static func compress(_ bytes: some Sequence<UInt8>, as format: Format, level: Int32 = 9) -> Data {
    var state = z_stream()
    let status = deflateInit2_(
      &state, level, Z_DEFLATED, format.rawValue, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
      Int32(MemoryLayout<z_stream>.size))
    precondition(status == Z_OK, "zlib failed to initialize: \(status)")
    defer { deflateEnd(&state) }
    var input = Array(bytes)
    var output = Data(count: Int(deflateBound(&state, UInt(input.count))))
    let count = input.withUnsafeMutableBufferPointer { input in
      output.withUnsafeMutableBytes { output in
        state.next_in = input.baseAddress
        state.avail_in = UInt32(input.count)
        state.next_out = output.baseAddress?.assumingMemoryBound(to: UInt8.self)
        state.avail_out = UInt32(output.count)
        // The bound says that there is room for all of it.
        let status = deflate(&state, Z_FINISH)
        precondition(status == Z_STREAM_END, "zlib failed to finish compressing: \(status)")
        return output.count - Int(state.avail_out)
      }
    }
    return output.prefix(count)
  }

  /// Stops as soon as the result exceeds `maxBytes`.
  package static func decompress(_ input: [UInt8], as format: Format, maxBytes: Int) throws(Failure) -> Data {
    let inflater = Inflater(format)
    var piece = [UInt8](repeating: 0, count: 1 << 16)
    var output = Data()
    var taken = 0
    while true {
      guard let step = inflater.inflate(input, taken..<input.count, into: &piece, piece.indices) else {
        throw .corrupt
      }
      taken += step.taken
      output.append(piece, count: step.given)
      guard output.count <= maxBytes else { throw .tooLarge }
      guard step.isAtEnd || step.taken > 0 || step.given > 0 else { throw .truncated }
      guard step.isAtEnd else { continue }
      if taken == input.count { return output }
      // Only gzip allows several streams in a row.
      guard format == .gzip else { throw .corrupt }
      inflater.reset()
    }
  }

  /// The CRC-32 of some data.
  static func checksum(of data: Data) -> Int {
    data.withUnsafeBytes { Int(crc32(0, $0.bindMemory(to: UInt8.self).baseAddress, UInt32($0.count))) }
  }
}
