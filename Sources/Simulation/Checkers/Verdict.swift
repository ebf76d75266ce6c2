import LabKit
@_exported import Localization

/// What a checker says about a run.
public enum Verdict: Sendable, Equatable {
  /// The property held everywhere.
  case holds
  /// The property broke, and this is the evidence.
  case violated(Violation)
  /// The checker ran out before it could tell.
  case undecided(reason: Text)

  /// Throws the violation, if there is one.
  package func get() throws(Violation) {
    if case .violated(let violation) = self { throw violation }
  }

  /// The verdict of a reusable checker, with any violation citing a week's own requirement.
  public func citing(_ requirement: Requirement) -> Verdict {
    if case .violated(let violation) = self { .violated(violation.citing(requirement)) } else { self }
  }
}

/// A property that broke, in the field's words, with the evidence.
public struct Violation: Error, Sendable, Equatable {
  /// What sort of promise was broken.
  public enum Kind: String, Sendable, Codable {
    /// Something happened that must never happen.
    case safety
    /// Something did not happen that must happen in time.
    case progress
    /// Something took more than is allowed.
    case budget
    /// Something goes on and on.
    case endless
  }

  /// Something that the evidence speaks of, for a report to point at. Times are in microseconds.
  public enum Witness: Sendable, Hashable {
    /// What a client asked for, from its call to its end; without an end if it has none.
    case operation(client: Int, callMicroseconds: Int, returnMicroseconds: Int?)
    /// What happened to a node.
    case event(node: NodeID, microseconds: Int)
    /// The handler that a record of the trace belongs to. Records are counted from 1.
    case record(Int)
  }

  /// The requirement that was broken.
  public var requirement: Requirement
  /// What a correct program would have done in this run; nil if the requirement's sentence says it all.
  public var expected: Text?
  /// What happened instead, in one or two sentences.
  public var seen: Text
  /// The data that it is about, the most specific first.
  public var subjects: [Subject]
  /// The nodes concerned. The one that is wrong or stuck comes first.
  public var nodes: [NodeID]
  public var witnesses: [Witness]
  /// The part of a history that no order can explain, where a history was judged.
  public var contradiction: Contradiction?
  /// The id of the exercise's check that brought this about, if that is not the requirement's.
  package var provokingCheck: String?
  /// The record of the trace whose handler breaks the requirement, if the check has said so.
  package var blamedRecord: Int?

  /// The requirement's kind.
  public var kind: Kind { requirement.kind }
  /// The property's English name, such as "Election safety", as JSON and records have it.
  public var property: String { requirement.title.english }
  /// The requirement's source in English.
  public var section: String { requirement.source.english }
  /// What was seen, in English.
  public var evidence: String { seen.english }

  /// Creates a violation of a requirement.
  public init(
    _ requirement: Requirement, expected: Text? = nil, seen: Text, subjects: [Subject] = [],
    nodes: [NodeID] = [], witnesses: [Witness] = [], contradiction: Contradiction? = nil
  ) {
    self.requirement = requirement
    self.expected = expected
    self.seen = seen
    self.subjects = subjects
    self.nodes = nodes
    self.witnesses = witnesses
    self.contradiction = contradiction
  }

  /// The finding of a reusable checker, as a violation of a week's own requirement.
  public func citing(_ requirement: Requirement) -> Violation {
    var violation = self
    violation.requirement = requirement
    return violation
  }

  /// Appends the nodes that are not listed yet.
  public mutating func include(nodes others: [NodeID]) {
    for node in others where !nodes.contains(node) { nodes.append(node) }
  }
}

extension Violation: TextConvertible {
  /// The property and its evidence in one line.
  public var text: Text { "\(requirement.heading): \(seen) (\(requirement.source))" }
}
