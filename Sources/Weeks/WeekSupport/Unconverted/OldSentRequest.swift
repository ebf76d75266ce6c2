import Checkers
import LabKit
import Runner
import Workloads

/// A request that a client has sent. The members of `details`, the workload's own record of it, read as the request's.
///
/// It and the pool are classes, because generic code in another module copies structs slowly.
@dynamicMemberLookup
package final class OldSentRequest<Details> {
  /// The key of its reply in `Trial.replies`.
  package let number: Int
  /// The client's number in the trace, counted from 1.
  package let client: Int
  /// The node that receives it, and how often that node had started.
  package let node: Int, boot: Int
  /// When it reaches the node.
  package let callMicroseconds: Int
  package let details: Details

  fileprivate init(_ body: some WireValue, to node: Int, client: Int, _ details: Details, in trial: Trial) {
    number = trial.request(body, to: node, client: client, afterMicroseconds: 1, isStep: false)
    (self.client, self.node, boot, callMicroseconds) = (client, node, trial.boots[node], trial.nextInstant)
    self.details = details
  }

  /// When it was sent.
  package var sentMilliseconds: Int { (callMicroseconds - 1) / 1_000 }

  /// The operation, for a report to point at.
  package var witness: Violation.Witness {
    .operation(client: client, callMicroseconds: callMicroseconds, returnMicroseconds: nil)
  }

  package subscript<Value>(dynamicMember member: KeyPath<Details, Value>) -> Value {
    details[keyPath: member]
  }
}

extension Trial {
  /// Sends a request. Shrinking cannot remove it: guard the whole operation with `takesRequest(about:)`.
  package func send<Details>(_ body: some WireValue, to node: Int, client: Int, _ details: Details)
    -> OldSentRequest<Details>
  {
    OldSentRequest(body, to: node, client: client, details, in: self)
  }

  /// Whether the node has crashed since the request was sent, so that no further reply can come.
  package func isInterrupted<Details>(_ request: OldSentRequest<Details>) -> Bool {
    !isUp[request.node] || boots[request.node] != request.boot
  }
}
