import CZlib
import NIOCore

/// Decompresses gzip data in memory.
enum Gzip {
  static func decompress(_ compressed: ByteBuffer, maxBytes: Int) throws -> ByteBuffer {
    var input = Array(compressed.readableBytesView)
    var output = ByteBuffer()
    var stream = z_stream()
    try input.withUnsafeMutableBufferPointer { input in
      (stream.next_in, stream.avail_in) = (input.baseAddress, UInt32(input.count))
      try read(&stream, into: &output, maxBytes: maxBytes)
    }
    return output
  }

  /// Takes a pointer because zlib requires the stream to stay at one address.
  private static func read(_ stream: z_streamp, into output: inout ByteBuffer, maxBytes: Int) throws {
    let gzipFormat = MAX_WBITS + 16
    guard inflateInit2_(stream, gzipFormat, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK else {
      throw KafkaError.unknownServerError
    }
    defer { inflateEnd(stream) }
    var status = Z_OK
    while status == Z_OK {
      output.writeWithUnsafeMutableBytes(minimumWritableBytes: 4_096) { free in
        stream.pointee.next_out = free.baseAddress?.assumingMemoryBound(to: UInt8.self)
        stream.pointee.avail_out = UInt32(free.count)
        status = inflate(stream, Z_NO_FLUSH)
        return free.count - Int(stream.pointee.avail_out)
      }
      guard output.readableBytes <= maxBytes else { throw KafkaError.messageTooLarge }
      // The format allows several streams in a row.
      if status == Z_STREAM_END, stream.pointee.avail_in > 0 { status = inflateReset(stream) }
    }
    guard status == Z_STREAM_END else { throw KafkaError.corruptMessage }
  }
}
