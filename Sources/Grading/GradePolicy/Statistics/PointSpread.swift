import Platform

/// How the points of a class are spread.
public struct PointSpread: Sendable, Equatable {
  public struct Bin: Sendable, Equatable {
    /// "40–49"
    public var label: String
    public var count: Int
  }

  public let bins: [Bin]
  public let count: Int
  /// Hundredths; none if there is nobody.
  public let median: Int?

  /// - Parameters:
  ///   - hundredths: Everybody's points.
  ///   - most: The most there is without a bonus. Who has it or more is in a bin of their own.
  public init(_ hundredths: [Int], most: Int) {
    let sorted = hundredths.sorted()
    count = sorted.count
    median = sorted.isEmpty ? nil : (sorted[(sorted.count - 1) / 2] + sorted[sorted.count / 2]) / 2
    let width = max(100, (most + 999) / 1_000 * 100)
    bins =
      stride(from: 0, to: max(most, 1), by: width).map { start in
        let end = min(start + width, most)
        let label = end - start <= 100 ? "\(start / 100)" : "\(start / 100)–\((end - 1) / 100)"
        return Bin(label: label, count: sorted.count { $0 >= start && $0 < end })
      } + [Bin(label: "\(most / 100)+", count: sorted.count { $0 >= most })]
  }

  /// "58 graded, median 72.5, 2 handed in nothing."
  public func summary(missing: Int) -> String {
    var words = ["\(count) graded"]
    if let median { words.append("median \(Decimals.text(hundredths: median))") }
    if missing > 0 { words.append("\(missing) not submitted") }
    return words.joined(separator: ", ") + "."
  }
}
