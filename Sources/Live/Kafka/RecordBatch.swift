import Archives
import HTTPSupport
import NIOCore

/// Kafka's message format 2, without transactions, timestamps or headers.
struct RecordBatch {
  /// Nil unless the producer is idempotent.
  let producer: ProducerStamp?
  let records: [KafkaRecord]

  /// Compression lets a batch be no larger than an uncompressed request may be.
  private static let maxDecompressedBytes: Int = WebServer.maxRequestBytes
  /// The course's log keeps each partition as one value, so its records must be small.
  static let maxRecordBytes: Int = 16 << 10
  private static let magic: Int = 2
  /// The bits of a batch's attributes.
  private static let (compressionBits, transactionBits): (Int, Int) = (0x07, 0x30)
  private static let crcTable: [UInt32] = (0..<256).map { byte in
    (0..<8).reduce(byte) { crc, _ in crc & 1 == 0 ? crc >> 1 : 0x82F6_3B78 ^ (crc >> 1) }
  }

  /// One batch of records with rising offsets, or no bytes if there are no records.
  static func encode(_ records: [KafkaRecord]) -> ByteBuffer {
    guard let first = records.first, let last = records.last else { return ByteBuffer() }
    var body = KafkaWriter()
    body.int16(0)
    body.int32(last.offset - first.offset)
    // Two timestamps, and the producer's id, epoch and sequence number, are all "none".
    body.append(ByteBuffer(repeating: 0xFF, count: 8 + 8 + 8 + 2 + 4))
    body.array(records) { body, record in
      var fields = KafkaWriter()
      fields.int8(0)
      fields.varint(0)
      fields.varint(record.offset - first.offset)
      for text in [record.key, record.value] {
        fields.varint(text?.utf8.count ?? -1)
        fields.append(ByteBuffer(string: text ?? ""))
      }
      fields.varint(0)
      body.varint(fields.buffer.readableBytes)
      body.append(fields.buffer)
    }
    var checked = KafkaWriter()
    checked.int32(-1)
    checked.int8(magic)
    checked.int32(crc32c(body.buffer.readableBytesView))
    checked.append(body.buffer)
    var batch = KafkaWriter()
    batch.int64(first.offset)
    batch.bytes(checked.buffer)
    return batch.buffer
  }

  /// What a produce request has for one partition, which the protocol requires to be exactly one batch.
  static func decode(_ bytes: ByteBuffer) throws(KafkaError) -> RecordBatch {
    var reader = KafkaReader(bytes)
    do {
      try reader.bytes(8)
      let batch = try decodeBatch(reader.bytes())
      guard reader.isAtEnd, !batch.records.isEmpty else { throw KafkaError.invalidRecord }
      return batch
    } catch { throw error as? KafkaError ?? .corruptMessage }
  }

  private static func decodeBatch(_ bytes: ByteBuffer) throws -> RecordBatch {
    var batch = KafkaReader(bytes)
    try batch.bytes(4)
    guard try batch.integer(Int8.self) == magic else { throw KafkaError.unsupportedForMessageFormat }
    guard try batch.integer(UInt32.self) == crc32c(batch.remainingBytes) else {
      throw KafkaError.corruptMessage
    }
    let attributes = try batch.integer(Int16.self)
    guard attributes & transactionBits == 0 else { throw KafkaError.invalidRecord }
    // The last offset and two timestamps.
    try batch.bytes(4 + 8 + 8)
    let producer = ProducerStamp(
      id: try batch.integer(Int64.self), epoch: try batch.integer(Int16.self),
      sequence: try batch.integer(Int32.self))
    let count = try batch.integer(Int32.self)
    var body = KafkaReader(
      try decompress(ByteBuffer(batch.remainingBytes), codec: attributes & compressionBits))
    var records: [KafkaRecord] = []
    while !body.isAtEnd { records.append(try decodeRecord(body.bytes(body.varint()))) }
    guard records.count == count else { throw KafkaError.corruptMessage }
    return RecordBatch(producer: producer.id < 0 ? nil : producer, records: records)
  }

  private static func decompress(_ bytes: ByteBuffer, codec: Int) throws -> ByteBuffer {
    switch codec {
    case 0: bytes
    case 1: try decompressGzip(bytes)
    case 2: try Snappy.decompress(bytes, maxBytes: maxDecompressedBytes)
    default: throw KafkaError.unsupportedCompressionType
    }
  }

  private static func decompressGzip(_ bytes: ByteBuffer) throws -> ByteBuffer {
    do {
      return ByteBuffer(
        bytes: try Zlib.decompress(Array(bytes.readableBytesView), as: .gzip, maxBytes: maxDecompressedBytes))
    } catch {
      throw error == .tooLarge ? KafkaError.messageTooLarge : KafkaError.corruptMessage
    }
  }

  private static func decodeRecord(_ bytes: ByteBuffer) throws -> KafkaRecord {
    guard bytes.readableBytes <= maxRecordBytes else { throw KafkaError.messageTooLarge }
    var record = KafkaReader(bytes)
    func text() throws -> String? {
      let count = try record.varint()
      if count == -1 { return nil }
      guard let text = String(validating: try record.bytes(count).readableBytesView, as: UTF8.self) else {
        throw KafkaError.invalidRecord
      }
      return text
    }
    // The attributes, the timestamp and the offset.
    _ = (try record.bytes(1), try record.varint(), try record.varint())
    return KafkaRecord(key: try text(), value: try text() ?? "")
  }

  private static func crc32c(_ bytes: ByteBufferView) -> Int {
    Int(~bytes.reduce(UInt32.max) { crcTable[Int(UInt8(truncatingIfNeeded: $0) ^ $1)] ^ ($0 >> 8) })
  }
}
