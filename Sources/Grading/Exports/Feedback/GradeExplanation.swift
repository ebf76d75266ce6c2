import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Localization
import Runner
import Settings

/// Explains the lost points that no failed scenario and no late penalty accounts for.
struct GradeExplanation {
  private(set) var lines: [Text] = []
  private(set) var problems: [StudentFeedback.Problem] = []
  private let timeZone: TimeZone

  init(_ pieces: [PartGrade], timeZone: TimeZone) {
    self.timeZone = timeZone
    let isSplit =
      Set(pieces.map { $0.grade.submission.map { "\($0.source) \($0.receivedMilliseconds)" } }).count > 1
    for piece in pieces where piece.grade.state != .excused {
      lines += reasons(for: piece, namesSubmission: isSplit).map {
        pieces.count > 1 ? "for \(piece.stageNames): \($0)" : $0
      }
    }
    var seen: Set<String> = []
    for result in pieces.flatMap(\.results) where seen.insert(result.identity).inserted {
      guard let title = Self.title(of: result), let message = result.message else { continue }
      let own = pieces.filter { $0.results.contains(result) }
      let stages = own.map(\.stageNames).joined(separator: ", ")
      problems.append(
        StudentFeedback.Problem(
          title: own.count < pieces.count ? "\(stages): \(title)" : title, message: message))
    }
  }

  private static func title(of result: ClassRecords.Result) -> Text? {
    switch result.outcome {
    case AttemptEnd.refused: "It could not be read"
    case Outcome.didNotBuild.rawValue: "It did not build"
    case Outcome.skipped.rawValue: "This result is not complete"
    default: nil
    }
  }

  private func reasons(for piece: PartGrade, namesSubmission: Bool) -> [Text] {
    var reasons: [Text] = []
    if let submission = piece.grade.submission {
      if namesSubmission {
        reasons.append(
          "your submission of \(time(submission)) counts, digest \(submission.digest.prefix(12))")
      }
    } else if namesSubmission, piece.excluded.isEmpty {
      reasons.append(piece.grade.isClassGraded ? "nothing was submitted" : "not graded yet")
    }
    let earned = piece.grade.sum { [.stage, .bonus, .late].contains($0) }
    guard earned < 100 * (piece.part.maxPoints + piece.part.maxBonusPoints) else { return reasons }
    if let stop = piece.grade.lastMoment.map({ TimeWords.text($0, in: timeZone) }) {
      reasons += piece.excluded.map {
        "your submission of \(time($0)) does not count, because it came after the hard stop at \(stop)"
      }
    }
    if let later = piece.weakerLater {
      reasons.append(
        "your later submission of \(time(later)) does not count, because it gives no more points after any late penalty"
      )
    }
    if (piece.excluded + [piece.weakerLater].compactMap { $0 }).contains(where: {
      $0.timeSource == .canvasOnTime
    }) {
      reasons.append(
        "a file for a later deadline on Canvas counts as sent at that deadline. If you sent it earlier, tell your instructor"
      )
    }
    if let better = piece.better {
      reasons.append("your submission of \(time(better)) would give more points, but a later one replaced it")
    }
    return reasons
  }

  private func time(_ submission: Submission) -> Text { ReceivedTime(of: submission).text(in: timeZone) }
}

extension PartGrade {
  /// Whether the student may see these stages: their own deadline has passed, or the instructor released them early.
  ///
  /// - Parameter released: The released stages, by the identity of their attempt.
  package func isVisible(at now: Date, released: [String: Set<String>]) -> Bool {
    grade.dueDate ?? .distantPast < now || part.stages.isEmpty || isReleased(released)
  }

  /// Whether every result that counts here is released.
  package func isReleased(_ released: [String: Set<String>]) -> Bool {
    grade.stages.contains { $0.attempt != nil }
      && grade.stages.allSatisfy { $0.attempt == nil || released[$0.attempt ?? ""]?.contains($0.id) == true }
  }
}
