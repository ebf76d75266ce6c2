/// A secret from which numbers are made that tell nothing of it, nor of each other: SipHash-2-4 (Aumasson and Bernstein,
/// "SipHash: a fast short-input PRF", 2012).
public struct SecretKey: Sendable, Hashable {
  private let low: UInt64
  private let high: UInt64

  /// From sixteen bytes; nil for any other number of them.
  public init?(bytes: [UInt8]) {
    guard bytes.count == 16 else { return nil }
    low = bytes[..<8].reversed().reduce(0) { $0 << 8 | UInt64($1) }
    high = bytes[8...].reversed().reduce(0) { $0 << 8 | UInt64($1) }
  }

  /// Drawn from the system's random source.
  public init() {
    low = .random(in: .min ... .max)
    high = .random(in: .min ... .max)
  }

  /// The number that belongs to some words, each taken as eight bytes, the lowest first.
  public func number(for words: [UInt64]) -> UInt64 {
    var state = State(low: low, high: high)
    for word in words { state.absorb(word) }
    state.absorb(UInt64(words.count * 8) << 56)
    return state.finish()
  }

  private struct State {
    var v0, v1, v2, v3: UInt64

    init(low: UInt64, high: UInt64) {
      v0 = low ^ 0x736f_6d65_7073_6575
      v1 = high ^ 0x646f_7261_6e64_6f6d
      v2 = low ^ 0x6c79_6765_6e65_7261
      v3 = high ^ 0x7465_6462_7974_6573
    }

    mutating func absorb(_ word: UInt64) {
      v3 ^= word
      round()
      round()
      v0 ^= word
    }

    mutating func finish() -> UInt64 {
      v2 ^= 0xff
      for _ in 0..<4 { round() }
      return v0 ^ v1 ^ v2 ^ v3
    }

    private mutating func round() {
      v0 &+= v1
      v1 = Self.rotated(v1, by: 13) ^ v0
      v0 = Self.rotated(v0, by: 32)
      v2 &+= v3
      v3 = Self.rotated(v3, by: 16) ^ v2
      v0 &+= v3
      v3 = Self.rotated(v3, by: 21) ^ v0
      v2 &+= v1
      v1 = Self.rotated(v1, by: 17) ^ v2
      v2 = Self.rotated(v2, by: 32)
    }

    private static func rotated(_ word: UInt64, by count: UInt64) -> UInt64 {
      word << count | word >> (64 - count)
    }
  }
}
