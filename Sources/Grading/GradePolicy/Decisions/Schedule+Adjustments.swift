import Foundation
import GradebookDatabase
import Settings

extension Schedule {
  /// The work of an adjustment.
  func work(of adjustment: Adjustment) -> DecidedWork {
    work(adjustment.scope, adjustment.basis, at: Date(milliseconds: adjustment.milliseconds))
  }

  /// The adjustments whose meaning for a part is not clear. Those that cancel each other out need no meaning.
  ///
  /// - Parameter adjustments: One student's.
  func unclearAdjustments(in part: GradeItem.Part, of item: GradeItem, among adjustments: [Adjustment])
    -> [UnclearDecision]
  {
    var open: [(adjustment: Adjustment, work: DecidedWork)] = []
    for adjustment in adjustments {
      let work = work(of: adjustment)
      guard meaning(of: .adjustment, about: work, for: part, of: item) == .unclear else { continue }
      let opposite = open.firstIndex {
        $0.adjustment.hundredths == -adjustment.hundredths && $0.work.ids == work.ids
          && $0.work.basis.maxPoints == work.basis.maxPoints
      }
      if let opposite { open.remove(at: opposite) } else { open.append((adjustment, work)) }
    }
    return open.map {
      UnclearDecision(
        content: .adjustment(hundredths: $0.adjustment.hundredths), work: $0.work,
        reason: $0.adjustment.reason)
    }
  }
}
