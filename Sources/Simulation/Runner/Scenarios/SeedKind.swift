/// What a seed's first six digits say about its run.
enum SeedKind: UInt64 {
  case ordinary
  case extended = 0xeeeeee
  case composed = 0xcccccc
  case composedAndExtended = 0xccccee

  private static let shift: UInt64 = 40

  init(of seed: UInt64) { self = SeedKind(rawValue: seed >> Self.shift) ?? .ordinary }

  var isExtended: Bool { self == .extended || self == .composedAndExtended }
  var isComposed: Bool { self == .composed || self == .composedAndExtended }

  /// A seed of this kind with the other digits of `seed`.
  func marking(_ seed: UInt64) -> UInt64 {
    self == .ordinary ? seed : rawValue << Self.shift | seed & (1 << Self.shift - 1)
  }
}
