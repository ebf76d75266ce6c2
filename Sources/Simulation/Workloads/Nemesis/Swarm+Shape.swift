import LabKit
import Runner

/// The workload's shape, which only composed seeds draw. Every other seed gets the usual value.
extension Swarm {
  /// Whether the workload has a feature, such as repeated operations. Half of the composed seeds do.
  package func shapeHas(_ feature: String) -> Bool { trial.isComposed && draw(feature, in: 0...1) == 0 }

  /// The usual value or one of the others, all equally often.
  package func shape<Value>(_ name: String, _ usual: Value, or others: Value...) -> Value {
    trial.isComposed ? ([usual] + others)[draw(name, in: 0...others.count)] : usual
  }

  /// A number from a range. Half of the draws are at or next to its ends, where off-by-one errors show.
  package func shape(_ name: String, _ usual: Int, in range: ClosedRange<Int>) -> Int {
    guard trial.isComposed else { return usual }
    let (low, high) = (range.lowerBound, range.upperBound)
    let ends = [low, low, min(low + 1, high), max(high - 1, low), high, high]
    return shapeHas(name + "-boundary") ? ends[draw(name, in: 0...ends.count - 1)] : draw(name, in: range)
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
