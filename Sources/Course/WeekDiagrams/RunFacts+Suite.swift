import Checkers
import Curriculum
import Diagnosis
import Runner

extension RunFacts {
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
    propertyId = result.violation.map { suite.propertyID(titled: $0.property) }
  }
}

extension Suite {
  /// Related requirements share a title, and the first of them gives the property its id. These do so
  /// although they are not the first, because a property's id must not change.
  private static let laterNamesakes: Set<String> = [
    "no-progress-a-request-is-never-answered", "answer-fits-request",
    "a-client-accepts-only-a-correct-result",
  ]

  /// The `propertyId` in a trace, for a property's English title. An unknown title is its own id.
  package func propertyID(titled title: String) -> String {
    let related = requirements.filter { $0.title.english == title }
    let namesake = related.first { Self.laterNamesakes.contains($0.id) } ?? related.first
    return namesake?.id ?? title
  }
}
