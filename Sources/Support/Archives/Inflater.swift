import CZlib

/// zlib's decompression, piece by piece.
package final class Inflater {
  /// What one piece came to.
  package struct Step {
    /// How many bytes were taken from the input.
    package var taken: Int
    /// How many bytes were put into the output.
    package var given: Int
    /// Whether the compressed data has ended.
    package var isAtEnd: Bool
  }

  /// zlib keeps the address of its state, so this must not move.
  private let state: UnsafeMutablePointer<z_stream>

  package init(_ format: Zlib.Format) {
    state = .allocate(capacity: 1)
    state.initialize(to: z_stream())
    let status = inflateInit2_(state, format.rawValue, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
    // It fails for want of memory alone, or where another zlib is installed than the one built against.
    precondition(status == Z_OK, "zlib failed to initialize: \(status)")
  }

  deinit {
    inflateEnd(state)
    state.deallocate()
  }

  /// Decompresses as much as there is input for, or room. Nil if the data are damaged or their checksum is wrong.
  package func inflate(_ input: [UInt8], _ part: Range<Int>, into output: inout [UInt8], _ room: Range<Int>)
    -> Step?
  {
    input.withUnsafeBufferPointer { input in
      output.withUnsafeMutableBufferPointer { output in
        state.pointee.next_in = input.baseAddress.map { UnsafeMutablePointer(mutating: $0 + part.lowerBound) }
        state.pointee.avail_in = UInt32(part.count)
        state.pointee.next_out = output.baseAddress.map { $0 + room.lowerBound }
        state.pointee.avail_out = UInt32(room.count)
        let status = CZlib.inflate(state, Z_NO_FLUSH)
        // A "buffer error" says that neither input nor room was left, which the caller sees.
        guard [Z_OK, Z_STREAM_END, Z_BUF_ERROR].contains(status) else { return nil }
        return Step(
          taken: part.count - Int(state.pointee.avail_in), given: room.count - Int(state.pointee.avail_out),
          isAtEnd: status == Z_STREAM_END)
      }
    }
  }

  /// Begins anew: a gzip file may be several, one after the other.
  package func reset() { inflateReset(state) }
}
