/// All that the board knows about a participant's work. It has no source code, and never affects a grade.
///
/// It describes the whole state, so a report that was not delivered is made up for by the next one. Times are durations,
/// so the participant's clock may be wrong.
package struct ProgressReport: Codable, Sendable, Equatable {
  /// What went wrong in the latest run.
  package struct Problem: Codable, Sendable, Equatable {
    /// The raw value of an `Outcome`.
    package let outcome: String
    /// The scenario's id; nil if the code did not build.
    package let scenario: String?
    /// The id of the broken requirement, if one was broken.
    package let requirement: String?
    /// How many runs in a row have ended this way.
    package var runs: Int = 1
    /// The time from the first of them to the last, without breaks.
    package var seconds: Int = 0

    /// Creates the problem of a single run.
    package init(outcome: String, scenario: String?, requirement: String?) {
      self.outcome = outcome
      self.scenario = scenario
      self.requirement = requirement
    }
  }

  /// After this long without a run, a participant is taken to be away.
  package static let breakSeconds: Int = 3_600

  /// The stage that they work on; nil if they have done all that is assigned.
  package var stage: String?
  /// The step of `stage` that they are on; nil unless they use `lab next`.
  package var step: Int?
  /// How many steps that stage has.
  package var stepCount: Int?
  /// The stages that pass, or that catch-up code solves.
  package var doneStages: [String] = []
  /// Nil if the latest run passed, or there is none.
  package var problem: Problem?
  /// The time since the latest run; nil if there is none.
  package var idleSeconds: Int?
  /// How many hints of `stage` and of their current step they have read.
  package var hints: Int = 0
  /// The id of their programming language.
  package var programmingLanguage: String?

  /// Creates the report of a participant who has run nothing.
  package init(stage: String?) { self.stage = stage }
}
