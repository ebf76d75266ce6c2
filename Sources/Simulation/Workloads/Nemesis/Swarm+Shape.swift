import LabKit
import Runner

/// The shape of a run: its variations, and its counts, sizes and durations. Only full seeds draw it, and a scripted seed gets
/// the usual value. Each outcome that has a chance of one in eight occurs in every group of full seeds.
extension Swarm {
  /// Whether the run has a variation, such as repeated operations or another script. One full seed in `period` does.
  package func shapeHas(_ feature: String, oneIn period: Int = 2) -> Bool {
    precondition(period >= 2)
    return trial.fullSeed != nil && draw(feature, in: 1...period) == 1
  }

  /// The usual value or one of the others, all equally often.
  package func shape<Value>(_ name: String, _ usual: Value, or others: Value...) -> Value {
    trial.fullSeed == nil ? usual : ([usual] + others)[draw(name, in: 0...others.count)]
  }

  /// A quantity from a range. Of eight full seeds, one gets each end, three get the usual value, and three any other.
  ///
  /// Bugs hide behind caps and expiries of unknown size, so each order of magnitude is equally likely among the others.
  package func shape(_ name: String, _ usual: Int, in range: ClosedRange<Int>) -> Int {
    guard trial.fullSeed != nil else { return usual }
    let span = range.upperBound - range.lowerBound
    switch draw(name, in: 1...FullSeed.groupSize) {
    case 1: return range.lowerBound
    case 2: return range.upperBound
    case 3...5 where span > 0:
      let smallest = 1 << draw(name + "-magnitude", in: 0...Int.bitWidth - span.leadingZeroBitCount - 1)
      return range.lowerBound + draw(name + "-value", in: smallest...min(span, 2 * smallest - 1))
    default: return usual
    }
  }

  /// The usual names, or as many distinct ones that a careless key or comparison confuses: each is a prefix of the next, they
  /// differ only in case, or they contain the separators with which programs join a name and a number.
  package func names(_ name: String, _ usual: [String]) -> [String] {
    guard let stem = usual.first, shapeHas(name + "-similar") else { return usual }
    let separators = ["/", "-", ":", ".", "_", " "]
    return usual.indices.map { index in
      guard index > 0 else { return stem }
      switch draw(name, in: 0...2) {
      case 0 where index == 1 && stem.uppercased() != stem: return stem.uppercased()
      case 1:
        return stem + separators[draw(name + "-separator", in: 0...separators.count - 1)] + "\(index - 1)"
      default: return stem + "1" + String(repeating: "0", count: index - 1)
      }
    }
  }
}
