import NIOCore

/// Decompresses Snappy data: one raw block, as librdkafka and franz-go send it, or blocks in the xerial framing of Java's
/// and Python's clients. Using libsnappy would give every student another package to install.
enum Snappy {
  private static let xerialMagic: [UInt8] = [0x82] + "SNAPPY\0".utf8

  static func decompress(_ compressed: ByteBuffer, maxBytes: Int) throws -> ByteBuffer {
    guard compressed.readableBytesView.starts(with: xerialMagic) else {
      return ByteBuffer(bytes: try block(compressed, maxBytes: maxBytes))
    }
    var input = KafkaReader(compressed)
    // Two version numbers follow the magic bytes.
    try input.bytes(xerialMagic.count + 4 + 4)
    var output = ByteBuffer()
    while !input.isAtEnd {
      output.writeBytes(try block(input.bytes(), maxBytes: maxBytes - output.readableBytes))
    }
    return output
  }

  /// A block is its decompressed size, followed by literals and by copies of earlier output.
  private static func block(_ compressed: ByteBuffer, maxBytes: Int) throws -> [UInt8] {
    var input = KafkaReader(compressed)
    func littleEndian(_ count: Int) throws -> Int {
      try input.bytes(count).readableBytesView.reversed().reduce(0) { $0 << 8 | Int($1) }
    }
    let size = try input.unsignedVarint()
    guard size <= maxBytes else { throw KafkaError.messageTooLarge }
    var output: [UInt8] = []
    func copy(_ count: Int, distance: Int) throws {
      guard distance > 0, distance <= output.count else { throw KafkaError.corruptMessage }
      // A copy may overlap its own output.
      for _ in 0..<count { output.append(output[output.count - distance]) }
    }
    while !input.isAtEnd, output.count <= size {
      let tag = try input.integer(UInt8.self)
      let length = tag >> 2
      switch tag & 3 {
      case 0:
        let count = 1 + (length < 60 ? length : try littleEndian(length - 59))
        output += try input.bytes(count).readableBytesView
      case 1: try copy(4 + (length & 7), distance: (tag >> 5) << 8 | littleEndian(1))
      case 2: try copy(1 + length, distance: littleEndian(2))
      default: try copy(1 + length, distance: littleEndian(4))
      }
    }
    guard output.count == size else { throw KafkaError.corruptMessage }
    return output
  }
}
