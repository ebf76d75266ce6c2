import Archives
import Localization

/// What a gzip file holds. Its checksum and the limits on what it unpacks to are watched while it is read.
final class GzipStream: ByteStream {
  private let source: any ByteStream
  private let limits: SubmissionLimits
  private let inflater = Inflater(.gzip)
  private var input = [UInt8](repeating: 0, count: 1 << 16)
  private var taken = 0
  private var filled = 0
  private var isBetweenMembers = false
  private var packedBytes = 0
  private var unpackedBytes = 0

  init(_ source: any ByteStream, limits: SubmissionLimits) {
    self.source = source
    self.limits = limits
  }

  func read(into buffer: inout [UInt8], _ part: Range<Int>) throws(SubmissionRefusal) -> Int {
    while true {
      if taken == filled {
        filled = try source.read(into: &input, input.indices)
        taken = 0
        if filled == 0 {
          guard isBetweenMembers else { throw .damaged("it is truncated") }
          return 0
        }
      }
      if isBetweenMembers {
        // Some tapes and programs fill up with zeros.
        while taken < filled && input[taken] == 0 { taken += 1 }
        if taken == filled { continue }
        inflater.reset()
        isBetweenMembers = false
      }
      guard let step = inflater.inflate(input, taken..<filled, into: &buffer, part) else {
        throw .damaged("its compressed data or checksum is corrupt")
      }
      taken += step.taken
      packedBytes += step.taken
      unpackedBytes += step.given
      isBetweenMembers = step.isAtEnd
      try limits.check(unpacked: unpackedBytes, from: packedBytes)
      if step.given > 0 { return step.given }
    }
  }
}
