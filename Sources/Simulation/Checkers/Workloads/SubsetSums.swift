/// The sums of all subsets of some numbers.
struct SubsetSums {
  /// The number of sums can double with each number, so the work is limited to this many ranges.
  private static let budget: Int = 4_000_000

  private let divisor: Int128
  /// The sums divided by `divisor`, ascending, with a gap between any two ranges.
  private var ranges: [ClosedRange<Int128>] = [0...0]

  /// Fails if the sums are too scattered to list.
  init?(of numbers: [Int]) {
    // Small numbers fill the gaps early, and without a common divisor they can fill all of them.
    divisor = max(1, numbers.reduce(0) { Self.greatestCommonDivisor($0, Int128($1.magnitude)) })
    var work: Int = 0
    for number in numbers.sorted(by: { $0.magnitude < $1.magnitude }) {
      work += ranges.count
      guard work <= Self.budget else { return nil }
      let shift: Int128 = Int128(number) / divisor
      let candidates: [ClosedRange<Int128>] =
        ranges + ranges.map { $0.lowerBound + shift...$0.upperBound + shift }
      ranges = []
      for range in candidates.sorted(by: { $0.lowerBound < $1.lowerBound }) {
        if let last = ranges.last, range.lowerBound <= last.upperBound + 1 {
          ranges[ranges.count - 1] = last.lowerBound...max(last.upperBound, range.upperBound)
        } else {
          ranges.append(range)
        }
      }
    }
  }

  func contains(_ sum: Int128) -> Bool {
    sum.isMultiple(of: divisor) && ranges.contains { $0.contains(sum / divisor) }
  }

  private static func greatestCommonDivisor(_ first: Int128, _ second: Int128) -> Int128 {
    second == 0 ? first : greatestCommonDivisor(second, first % second)
  }
}
