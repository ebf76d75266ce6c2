import Curriculum
import Decisions
import Diagnosis
import Foundation
import GradebookDatabase
import Localization
import Runner
import SharedRecords

/// One student's failure that can be shown to the class.
struct AnonymousExample {
  /// Released runs are large, so only those of this many submissions are compared.
  private static let maxCandidates: Int = 12

  let score: ScenarioRecord
  let message: Text
  /// The shrunk run, once the assignment's failing runs are released.
  let picture: RunPicture?

  /// Chooses the shortest failure of a public scenario that does not mention its author; nil if there is none.
  static func of(_ broken: BrokenRequirement, from open: OpenGradebook) throws -> AnonymousExample? {
    let visible = Set(open.suites.flatMap(\.stages).flatMap(\.scenarios).filter { !$0.isPrivate }.map(\.id))
    let candidates = broken.failures.filter { visible.contains($0.score.scenario) }
    func isAnonymous(_ text: String, in failure: BrokenRequirement.Failure) -> Bool {
      // The members of a team share an attempt.
      let names = Set(
        candidates.filter { $0.attempt == failure.attempt }.flatMap { identifiers(of: $0.student) })
      let bytes = Data(text.lowercased().utf8)
      return names.allSatisfy { bytes.range(of: Data($0.utf8)) == nil }
    }

    var runs: [(failure: BrokenRequirement.Failure, json: Data)] = []
    for attempt in Set(candidates.compactMap(\.attempt)).sorted().prefix(maxCandidates) {
      let released = try open.gradebook.releasedRuns(of: attempt)
      for failure in candidates where failure.attempt == attempt {
        if let run = released?[failure.score.scenario] { runs.append((failure, run.trace)) }
      }
    }
    for (failure, json) in runs.sorted(by: { $0.json.count < $1.json.count })
    where isAnonymous(String(decoding: json, as: UTF8.self), in: failure) {
      let trace = try FailureTrace(json: json)
      guard trace.picture.facts.property == broken.title else { continue }
      return AnonymousExample(score: failure.score, message: trace.message, picture: trace.picture)
    }
    for failure in candidates {
      guard let message = failure.score.currentMessage(week: failure.week),
        isAnonymous(message.english, in: failure)
      else { continue }
      return AnonymousExample(score: failure.score, message: message, picture: nil)
    }
    return nil
  }

  /// The parts of a student's name and ids. Very short ones identify nobody, and would match every run.
  private static func identifiers(of student: Student) -> [Substring] {
    ([student.id, student.name, String(student.email.prefix { $0 != "@" })] + student.otherIDs.values)
      .flatMap { $0.lowercased().split { !$0.isLetter && !$0.isNumber } }
      .filter { $0.utf8.count >= ($0.allSatisfy(\.isNumber) ? 5 : 3) }
  }
}
