import LabKit

/// A seed whose run may do more than its scenario's script: draw extreme quantities, hand over to random faults, or have
/// faults that last. Every other seed is *scripted*.
///
/// A seed's digits tell its kind, so the number alone reproduces a run. Full seeds come in groups of eight, which differ
/// only in their last three bits.
package struct FullSeed {
  /// How many seeds a group has.
  package static let groupSize: Int = 8
  private static let prefix: UInt64 = 0xffff_ff00_0000_0000
  private static let indexMask: UInt64 = UInt64(groupSize - 1)
  /// The digits that decide from which eighth of its range each draw comes.
  private static let strataMask: UInt64 = 0xffff

  /// The whole seed.
  let value: UInt64

  /// Nil for a scripted seed.
  init?(_ seed: UInt64) {
    guard seed & Self.prefix == Self.prefix else { return nil }
    value = seed
  }

  /// The seed at an index of the group that some random digits name.
  init(group: UInt64, index: Int) {
    precondition((0..<Self.groupSize).contains(index))
    value = Self.prefix | group & ~Self.indexMask | UInt64(index)
  }

  /// Its position in its group.
  var index: Int { Int(value & Self.indexMask) }

  /// A seed with other random digits, whose draws come from the same eighths. So it has the same variations and extremes.
  func similar(with digits: UInt64) -> FullSeed {
    FullSeed(group: digits & ~Self.strataMask | value & Self.strataMask, index: index)
  }

  /// A uniformly random number that depends only on the seed and a key.
  ///
  /// The seeds of a group get one number from each eighth of the range, in an order that depends on the key (Latin hypercube
  /// sampling). So whatever one seed in eight draws is certain to occur in every group, and no grade depends on that luck.
  package func number(for key: UInt64) -> UInt64 {
    var stream = RandomStream(seed: Mixing.combine(value & Self.strataMask & ~Self.indexMask, key))
    let eighth = stream.shuffled(Array(0..<UInt64(Self.groupSize)))[index]
    let indexBits = Self.indexMask.nonzeroBitCount
    return eighth << (UInt64.bitWidth - indexBits) | Mixing.combine(value, key) >> indexBits
  }
}
