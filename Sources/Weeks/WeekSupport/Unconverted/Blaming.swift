import Checkers
import LabKit

/// Runs a checker that knows no nodes, and names them in the violation that it throws.
package func blaming(_ nodes: Int..., in check: () throws -> Void) throws {
  do { try check() } catch var violation as Violation {
    violation.nodes = nodes.map { NodeID($0) }
    throw violation
  }
}
