import Checkers
import LabKit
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

/// Runs a checker that knows no nodes, and names them in the violation that it throws.
package func blaming(_ nodes: Int..., in check: () throws -> Void) throws {
  do { try check() } catch var violation as Violation {
    violation.nodes = nodes.map { NodeID($0) }
    throw violation
  }
}
