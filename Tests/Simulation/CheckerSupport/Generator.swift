/// SplitMix64, so that a test sees the same cases every time.
public struct Generator: RandomNumberGenerator {
  @usableFromInline var state: UInt64

  public init(seed: UInt64) { state = seed }

  @inlinable public mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    var bits = state
    bits = (bits ^ (bits >> 30)) &* 0xBF58_476D_1CE4_E5B9
    bits = (bits ^ (bits >> 27)) &* 0x94D0_49BB_1331_11EB
    return bits ^ (bits >> 31)
  }

  @inlinable public mutating func below(_ bound: Int) -> Int { Int(next() % UInt64(bound)) }
}
