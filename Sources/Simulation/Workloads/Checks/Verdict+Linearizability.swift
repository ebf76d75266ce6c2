import Checkers
import Platform

extension Verdict {
  /// Whether a key-value service's history is linearizable. An invalid history is an error of the workload.
  package init(linearizabilityOf operations: [UnusedReplies.Entry]) throws {
    let history: KeyValueHistory
    do { history = try KeyValueHistory(operations) } catch {
      throw LabError("the client history is not valid: \(error)")
    }
    self = Linearizability(KeyValueModel()).check(history)
  }
}
