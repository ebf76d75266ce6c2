import Settings

extension CourseTotal {
  /// A student's total in hundredths. Excused work does not count, and the rest is scaled up to the full total.
  func hundredths(of row: ClassGrades.Row) -> Int {
    var sum: Double = 0
    var counted: Double = 0
    for (item, grade) in zip(items, row.cells) where grade.state != .excused {
      counted += share(of: item.parts)
      guard let hundredths = grade.hundredths, let first = item.parts.first else { continue }
      if item.parts.allSatisfy({ rate(of: $0) == rate(of: first) }) {
        sum += Double(hundredths) * rate(of: first)
      } else {
        // The item has stages of weeks with different weights.
        let pieces = row.pieces(of: item).filter { $0.grade.state != .excused }
        let earned = pieces.reduce(0) { $0 + Double($1.points) * rate(of: $1.part) }
        sum += Self.scaled(earned, from: share(of: pieces.map(\.part)), to: share(of: item.parts))
      }
    }
    return Self.rounded(Self.scaled(sum, from: counted, to: share(of: items.flatMap(\.parts))))
  }

  private static func scaled(_ value: Double, from counted: Double, to all: Double) -> Double {
    counted > 0 ? value * all / counted : value
  }
}
