import Checkers
import TerminalOutput

/// A violation as data, in the document of `lab test --json`.
package struct ViolationDetails: Encodable {
  private enum Key: String, CodingKey { case requirement, subjects, expected, seen }
  private enum RequirementKey: String, CodingKey { case id, stage, sentence }

  let violation: Violation

  /// Wraps a violation.
  package init(violation: Violation) { self.violation = violation }

  package func encode(to encoder: any Encoder) throws {
    var container = encoder.container(keyedBy: Key.self)
    var requirement = container.nestedContainer(keyedBy: RequirementKey.self, forKey: .requirement)
    try requirement.encode(violation.requirement.id, forKey: .id)
    try requirement.encode(violation.requirement.stage, forKey: .stage)
    try requirement.encode(violation.requirement.sentence, forKey: .sentence)
    try container.encode(
      violation.subjects.map { Subject($0.kind, Screen.harmless($0.name)) }, forKey: .subjects)
    try container.encode(violation.expected.map(Screen.harmless), forKey: .expected)
    try container.encode(Screen.harmless(violation.seen), forKey: .seen)
  }
}
