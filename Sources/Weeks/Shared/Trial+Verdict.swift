import Checkers
import Runner

extension Trial {
  /// Throws what a checker found. It had to hold whatever was done or left out before.
  package func demand(_ verdict: Verdict) throws {
    switch verdict {
    case .holds: return
    case .violated(let violation): try always { throw violation }
    case .undecided(let reason): throw Undecided(reason)
    }
  }

  /// Throws what a reusable checker found, as a violation of the week's own requirement.
  package func demand(_ verdict: Verdict, citing requirement: Requirement) throws {
    try demand(verdict.citing(requirement))
  }
}
