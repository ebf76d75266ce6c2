import Foundation
import Grades
import Records
import Registrar
import Reports
import Runner

/// One student's failure that can be shown to the class.
struct AnonymousExample {
  /// Released runs are large, so only this many are compared.
  private static let maxCandidates: Int = 40

  let score: ScenarioRecord
  let message: Text
  /// The shrunk run, once the assignment's failing runs are released.
  let picture: RunPicture?

  /// Chooses the shortest failure of a public scenario that does not mention its author; nil if there is none.
  static func of(_ broken: BrokenRequirement, from open: OpenGradebook) throws -> AnonymousExample? {
    let visible = Set(open.suites.flatMap(\.stages).flatMap(\.scenarios).filter { !$0.isPrivate }.map(\.id))
    let candidates = broken.failures.filter { visible.contains($0.score.scenario) }.prefix(maxCandidates)
    return try candidates.compactMap { failure -> AnonymousExample? in
      // The members of a team share an attempt.
      let authors = broken.failures.filter { $0.attempt == failure.attempt }.map(\.student)
      let names = words(in: authors.map { "\($0.id) \($0.name)" }.joined(separator: " "))
      if let run = try failure.attempt.flatMap(open.gradebook.releasedRuns)?[failure.score.scenario],
        names.isDisjoint(with: words(in: String(decoding: run.trace, as: UTF8.self)))
      {
        let trace = try FailureTrace(json: run.trace)
        return AnonymousExample(score: failure.score, message: trace.message, picture: trace.picture)
      }
      guard let message = failure.score.currentMessage(week: failure.week),
        names.isDisjoint(with: words(in: message.english))
      else { return nil }
      return AnonymousExample(score: failure.score, message: message, picture: nil)
    }.min { $0.size < $1.size }
  }

  private var size: (events: Int, characters: Int) { (picture?.events.count ?? .max, message.english.count) }

  /// Words of one or two bytes identify nobody, and would match node names and numbers.
  private static func words(in text: String) -> Set<String> {
    Set(
      text.unicodeScalars.split { !CharacterSet.alphanumerics.contains($0) }.map { String($0).lowercased() }
        .filter { $0.utf8.count > 2 })
  }
}
