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
    propertyId = result.violation.map { violation in
      // Related requirements share a title, and the first of them gives the property its id.
      suite.requirements.first { $0.title.english == violation.property }?.id ?? violation.property
    }
  }
}
