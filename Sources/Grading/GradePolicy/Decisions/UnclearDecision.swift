import Foundation
import GradebookDatabase

/// A decision that holds a grade, because its meaning is not clear under today's settings.
package struct UnclearDecision: Sendable, Hashable {
  /// What was decided.
  package enum Content: Sendable, Hashable {
    case moreTime(seconds: Int)
    case newDue(Date)
    case excuse
    case grade(hundredths: Int)
    case adjustment(hundredths: Int)
  }

  /// What was decided.
  package let content: Content
  /// What it was about.
  package let work: DecidedWork
  /// The instructor's reason.
  package let reason: String
}
