import Checkers
import LabKit
import Runner

/// Code that decides whether requirements hold. Its methods are the one way to report that one does not.
package protocol Checker {
  /// The nodes that a violation names, unless it names others or a request. By default there are none.
  var defaultNodes: [Int] { get }
}

extension Checker {
  package var defaultNodes: [Int] { [] }

  /// Throws the violation that `violation` makes, unless a condition holds.
  package func require(
    _ condition: Bool, _ requirement: @autoclosure () -> Requirement, _ seen: @autoclosure () -> Text,
    expected: @autoclosure () -> Text? = nil, about subjects: @autoclosure () -> [Subject] = [],
    at nodes: @autoclosure () -> [Int]? = nil, in request: SentRequest? = nil,
    witnesses: @autoclosure () -> [Violation.Witness]? = nil
  ) throws(Violation) {
    if condition { return }
    throw violation(
      requirement(), seen(), expected: expected(), about: subjects(), at: nodes(), in: request,
      witnesses: witnesses())
  }

  /// A violation of a requirement.
  ///
  /// - Parameters:
  ///   - requirement: What was required.
  ///   - seen: What happened instead.
  ///   - expected: What a correct program would have done, if the requirement does not say it all.
  ///   - subjects: The data that it is about, named as a node would print it.
  ///   - nodes: The node that is wrong or stuck, and then others. The default is the request's node, or else `defaultNodes`.
  ///   - request: The request whose handling is wrong.
  ///   - witnesses: The events that the failure screen must show. The default is the request.
  package func violation(
    _ requirement: Requirement, _ seen: Text, expected: Text? = nil, about subjects: [Subject] = [],
    at nodes: [Int]? = nil, in request: SentRequest? = nil, witnesses: [Violation.Witness]? = nil
  ) -> Violation {
    let named = nodes ?? request.map { [$0.node] } ?? defaultNodes
    return Violation(
      requirement, expected: expected, seen: seen, subjects: subjects, nodes: named.map { NodeID($0) },
      witnesses: witnesses ?? request.map { [$0.witness] } ?? [])
  }

  /// Runs checks that know less about the run than this checker, and completes the violation that they throw.
  ///
  /// - Parameters:
  ///   - nodes: Replace its nodes. With nil, it keeps its own, or else gets `defaultNodes`.
  ///   - request: Becomes its witness, if it has none.
  ///   - checks: The checks to run.
  package func blaming(_ nodes: [Int]? = nil, in request: SentRequest? = nil, _ checks: () throws -> Void)
    throws
  {
    do { try checks() } catch var violation as Violation {
      if nodes != nil || violation.nodes.isEmpty {
        violation.nodes = (nodes ?? defaultNodes).map { NodeID($0) }
      }
      if let request, violation.witnesses.isEmpty { violation.witnesses = [request.witness] }
      throw violation
    }
  }
}

/// A checker that can look at its run.
package protocol RunChecker: Checker {
  /// The run.
  var trial: Trial { get }
}

extension RunChecker {
  /// Throws what a history's checker found, with nodes as in `blaming`.
  package func require(_ verdict: Verdict, at nodes: [Int]? = nil) throws {
    try blaming(nodes) { try trial.require(verdict) }
  }
}

/// A checker of what clients are told.
package protocol ReplyChecker: RunChecker {
  /// The record of an operation.
  associatedtype Details
  /// The contract's type of reply.
  associatedtype Reply: WireValue

  /// Records or checks a reply. A late one must be true too.
  func check(_ reply: Reply, to attempt: Attempt<Details>) throws
  /// Throws for an attempt that a running node has not answered within the pool's timeout, unless that is excused.
  func check(overdue attempt: Attempt<Details>) throws
}

extension Trial {
  /// Throws what a history's checker found. That had to hold whatever shrinking has removed from the run.
  package func require(_ verdict: Verdict) throws {
    switch verdict {
    case .holds: return
    case .violated(let violation): try always { throw violation }
    case .undecided(let reason): throw Undecided(reason)
    }
  }
}
