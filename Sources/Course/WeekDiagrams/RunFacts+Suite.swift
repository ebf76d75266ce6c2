import Checkers
import Curriculum
import Diagnosis
import Runner

extension RunFacts {
  /// Related requirements share a title, and the first of them gives the property its id. These do so
  /// although they are not the first, because a property's id must not change.
  private static let laterNamesakes: Set<String> = [
    "no-progress-a-request-is-never-answered", "answer-fits-request",
    "a-client-accepts-only-a-correct-result",
  ]

  /// The facts of a seed that did not pass.
  public init(
    suite: Suite, scenario: Scenario, seed: UInt64, alterations: Alterations = .none,
    result: SuiteRunner.SeedResult
  ) {
    self.init(
      week: suite.week, descriptions: suite.descriptions.written(in: suite.language.id), scenario: scenario,
      seed: seed,
      alterations: alterations,
      result: result)
    propertyId = result.violation.map { violation in
      let related = suite.requirements.filter { $0.title.english == violation.property }
      let namesake = related.first { Self.laterNamesakes.contains($0.id) } ?? related.first
      return namesake?.id ?? violation.property
    }
  }
}
