import Foundation
import LabKit
import Testing

extension KafkaServerTests {
  /// Six records "a", from Python's gzip module.
  private var gzip: [UInt8] {
    Array(Data(base64Encoded: "H4sIAAAAAAACA+NjYGBgZEpk4COSBgA4pfSPMAAAAA==") ?? Data())
  }

  /// The same records: a short and a long literal, then each kind of copy. The last copy overlaps its output.
  private var snappy: [UInt8] {
    joined([48], [12, 14, 0, 0, 0], [240, 3, 1, 2, 97, 0], [17, 8], [30, 16, 0], [95, 8, 0, 0, 0])
  }

  private var compressed: [(codec: Int, count: Int, bytes: [UInt8])] {
    [(1, 6, gzip), (1, 12, gzip + gzip), (2, 6, snappy), (2, 12, xerial(snappy, snappy))]
  }

  private func xerial(_ blocks: [UInt8]...) -> [UInt8] {
    joined([0x82], Array("SNAPPY\0".utf8), number(1, 4), number(1, 4), blocks.flatMap(sized))
  }

  @Test func `Batches in gzip and in both forms of snappy are stored`() throws {
    let requests = compressed.map { produce(records: $0.bytes, count: $0.count, attributes: $0.codec) }
    #expect(try outcomes(of: requests) == ["offset 1", "offset 7", "offset 19", "offset 25"])
    #expect(log.produced == Array(repeating: "a", count: 36))
  }

  @Test func `Batches that expand beyond 1 MiB, lz4, zstd and transactions are refused`() throws {
    let zeros16KiB = try #require(
      Data(base64Encoded: "H4sIAAAAAAACA+3BMQEAAADCoPVPbQwfoAAAAAAAAAAAAAAAAAAAAIC3AYbSVKsAQAAA"))
    let batches: [(attributes: Int, bytes: [UInt8])] = [
      (1, Array(repeatElement(zeros16KiB, count: 65).joined())), (2, [0x81, 0x80, 0x40]),
      (2, xerial(snappy, [0x80, 0x80, 0x40])), (3, []), (4, []), (0x11, gzip),
    ]
    let requests = batches.map { produce(records: $0.bytes, count: 6, attributes: $0.attributes) }
    #expect(try outcomes(of: requests) == [10, 10, 10, 76, 76, 87].map { "error \($0)" })
  }

  @Test func `Randomly damaged compressed data gets a response, and truncated data is never stored`() throws {
    var random = RandomStream(seed: 60)
    // The checksum is computed after the damage, so that the bytes reach the decompressor.
    let requests = (0..<1_500).map { round in
      var (codec, count, bytes) = random.element(of: compressed)
      if round % 5 == 0 {
        bytes.removeLast(random.next(in: 1...bytes.count))
      } else {
        for _ in 0..<round % 5 {
          bytes[random.next(in: 0...bytes.count - 1)] = UInt8(random.next(in: 0...255))
        }
      }
      return produce(records: bytes, count: count, attributes: codec)
    }
    for (round, outcome) in try outcomes(of: requests).enumerated() where round % 5 == 0 {
      #expect(outcome == "error 2", "round \(round)")
    }
  }
}
