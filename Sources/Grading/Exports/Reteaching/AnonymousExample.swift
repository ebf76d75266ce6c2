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
    func isAnonymous(_ texts: [String], in failure: BrokenRequirement.Failure) -> Bool {
      // The members of a team share an attempt.
      !AuthorNames(candidates.filter { $0.attempt == failure.attempt }.map(\.student)).occur(in: texts)
    }

    var runs: [(failure: BrokenRequirement.Failure, json: Data)] = []
    for attempt in Set(candidates.compactMap(\.attempt)).sorted().prefix(maxCandidates) {
      let released = try open.gradebook.releasedRuns(of: attempt)
      for failure in candidates where failure.attempt == attempt {
        if let run = released?[failure.score.scenario] { runs.append((failure, run.trace)) }
      }
    }
    for (failure, json) in runs.sorted(by: { $0.json.count < $1.json.count }) {
      let trace = try FailureTrace(json: json)
      guard trace.picture.facts.property == broken.title,
        isAnonymous(trace.message.values + trace.picture.studentText, in: failure)
      else { continue }
      return AnonymousExample(score: failure.score, message: trace.message, picture: trace.picture)
    }
    for failure in candidates {
      guard let message = failure.score.message,
        isAnonymous(message.values, in: failure)
      else { continue }
      return AnonymousExample(score: failure.score, message: message, picture: nil)
    }
    return nil
  }

}

extension RunPicture {
  /// The text that can come from the student's code: names, values, prints and source files, without lab's own sentences and keys.
  fileprivate var studentText: [String] {
    var sentences: [Text] = [facts.evidence] + (violation.findings ?? []) + (violation.state ?? [])
    sentences += operations.compactMap(\.result)
    var texts: [String] = messages.map(\.label) + messages.compactMap(\.contents)
    for sent in traffic ?? [] { texts += [sent.label, sent.source ?? ""] }
    for node in nodesAtStart {
      texts += [node.status, node.fields ?? [:], node.disk ?? [:]].joined().flatMap { [$0.key, $0.value] }
    }
    for event in events {
      sentences += [event.words] + event.notes + [event.logChange].compactMap(\.self)
      texts += (event.prints ?? []) + event.changes.flatMap { [$0.field, $0.before, $0.after] }
      for change in (event.fields ?? []) + (event.disk ?? []) {
        texts += [change.path, change.before, change.after].compactMap(\.self)
      }
      for effect in event.effects {
        sentences += [effect.words, effect.note].compactMap(\.self)
        texts += [effect.label, effect.source, effect.origin].compactMap(\.self) + (effect.callers ?? [])
      }
    }
    return texts + sentences.flatMap(\.values)
  }
}
