import Curriculum
import GradebookDatabase
import Intake
import Platform
import Runner
import SharedRecords

/// Keeps the results in released stages, which students have seen. Only a rejudging replaces them.
package struct ReleasedResults {
  /// What is left to grade.
  package struct Plan {
    /// The submissions that run the same stages.
    package var groups: [(terms: GradingTerms, digests: [String])] = []
    /// The digests that keep a result which they would otherwise get again.
    var kept: [String] = []

    var remark: String? {
      guard !kept.isEmpty else { return nil }
      return
        "Keeping the released results of \(kept.count.counted("submission")). To grade again, add: --rejudge \"why\""
    }
  }

  private let gradebook: Gradebook
  private let stages: Set<String>

  /// Reads which stages are released.
  package init(in gradebook: Gradebook) throws {
    self.gradebook = gradebook
    stages = try gradebook.releasedStageIDs()
  }

  /// Groups submissions by the stages that are left to grade.
  package func plan(_ digests: [String], under terms: GradingTerms) throws -> Plan {
    var plan = Plan()
    var seen: Set<String> = []
    for digest in digests where seen.insert(digest).inserted {
      let own = try self.terms(for: digest, under: terms)
      if own?.parameters != terms.parameters { plan.kept.append(digest) }
      guard let own else { continue }
      if let index = plan.groups.firstIndex(where: { $0.terms.parameters == own.parameters }) {
        plan.groups[index].digests.append(digest)
      } else {
        plan.groups.append((own, [digest]))
      }
    }
    return plan
  }

  /// The terms without the released stages in which some files have a result; nil if no stage is left.
  func terms(for digest: String, under terms: GradingTerms) throws -> GradingTerms? {
    let ids = terms.stages.map(\.id)
    guard terms.rejudging == nil, ids.contains(where: stages.contains) else { return terms }
    var withOwnKey = terms
    withOwnKey.key = try gradebook.seedKey(week: terms.suite.week, digest: digest)
    let kept = try gradebook.countingAttempts(
      at: digest, week: terms.suite.week, stages: ids.filter(stages.contains))
    // A result under the same terms is reused anyway.
    guard !kept.isEmpty, try !gradebook.isGraded(like: withOwnKey.attempt(at: digest)) else { return terms }
    var rest = terms
    rest.onlyStages = ids.filter { kept[$0] == nil }
    return rest.stages.isEmpty ? nil : rest
  }

  /// The results that a plan keeps, for `--results`.
  func files(of plan: Plan, under terms: GradingTerms) throws -> [AttemptFile] {
    let ids = terms.stages.map(\.id).filter(stages.contains)
    let attempts = try plan.kept.flatMap {
      try gradebook.countingAttempts(at: $0, week: terms.suite.week, stages: ids).values
    }
    return try Set(attempts.map(\.identity)).compactMap(gradebook.attemptFile)
  }

  /// The result of some files in all stages of the terms, including those that were kept.
  func result(at digest: String, under terms: GradingTerms) throws -> FinishedAttempt? {
    let own = try self.terms(for: digest, under: terms)
    guard own?.parameters != terms.parameters else { return try terms.result(at: digest, in: gradebook) }
    let ids = terms.stages.map(\.id)
    let attempts = try gradebook.countingAttempts(at: digest, week: terms.suite.week, stages: ids)
    let ordered = ids.compactMap { attempts[$0] }
    guard ordered.count == ids.count,
      var result = ordered.first(where: { $0.end.outcome != Outcome.passed.rawValue }) ?? ordered.first
    else {
      return try own?.result(at: digest, in: gradebook)
    }
    result.scores = zip(ids, ordered).flatMap { id, attempt in attempt.scores.filter { $0.stage == id } }
    result.attempt.stages = zip(ids, ordered).flatMap { id, attempt in
      attempt.attempt.stages.filter { $0.id == id }
    }
    return result
  }
}
