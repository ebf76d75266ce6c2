import Checkers
import LabKit

/// Explains a history that is not linearizable by comparing the wrong reply with the committed log.
package struct KeyValueDiagnosis {
  /// An operation whose id is its position in the history.
  package typealias ClientOperation = Operation<KeyValueInput, KeyValueOutput>

  private struct Write {
    let index: Int
    let term: Int
    let operation: ClientOperation
    /// The index of the operation's first entry. Later entries are duplicates.
    let firstIndex: Int

    var isDuplicate: Bool { index != firstIndex }
  }

  private let model: KeyValueModel = KeyValueModel()
  private let operations: [ClientOperation]
  private let log: [(term: Int, operation: Int?)]
  private let responders: [KeyValueResponder]

  /// Creates a diagnosis. `log` has every committed entry from index 1, with the id of its operation.
  package init(
    operations: [ClientOperation], log: [(term: Int, operation: Int?)], responders: [KeyValueResponder]
  ) {
    self.operations = operations
    self.log = log
    self.responders = responders
  }

  /// The violation with the node that replied, what the log shows, and a more specific requirement if one was broken.
  package func explain(_ violation: Violation) -> Violation {
    guard let id = violation.contradiction?.culprit else { return violation }
    let culprit = operations[id]
    var violation = violation
    if let lost = uncommittedWrite(before: culprit) {
      violation.addEvidence("\(lost.requestText) was acknowledged, but is not in the committed log.")
      let equal = writes(to: lost.input.key).last { $0.operation.input == lost.input }
      if let equal { violation.addEvidence("An equal write of another request is at index \(equal.index).") }
      violation.nodes = responders.filter { $0.operation == lost.id }.map { NodeID($0.node) }
      violation.addWitness(lost)
      return violation.citing(.acknowledgedWritesAreCommitted)
    }
    guard let responder = responders.first(where: { $0.operation == id }) else { return violation }
    violation.nodes = [NodeID(responder.node)]
    let position = log.firstIndex { $0.operation == id }
    let visibleIndex = position ?? responder.commitIndex
    let writes = writes(to: culprit.input.key)
    let visible = writes.filter { $0.index <= visibleIndex }
    let missed = writes.last {
      $0.index > visibleIndex && !$0.isDuplicate && isAcknowledgedWrite($0.operation, before: culprit.call)
    }
    if !explains(visible.filter { !$0.isDuplicate }, culprit) {
      explainWrongState(of: responder, after: visible, upTo: visibleIndex, in: &violation)
    } else if let missed, position == nil {
      explainStaleRead(by: responder, missing: missed, in: &violation)
    }
    return violation
  }

  private func explainStaleRead(
    by responder: KeyValueResponder, missing write: Write, in violation: inout Violation
  ) {
    violation.addEvidence(
      """
      n\(responder.node) replied with commit index \(responder.commitIndex), but \
      \(write.operation.requestText) is at index \(write.index), in term \(write.term).
      """)
    violation.subjects = violation.subjects.prefix(3) + [Subject(.entry, write.index)]
    violation.addWitness(write.operation)
    guard let term = responder.leaderTerm else {
      violation.addEvidence("n\(responder.node) was not the leader.")
      return
    }
    if term > write.term {
      violation.requirement = .readsWaitForFirstCommit
      violation.addEvidence("As leader of term \(term), it had not yet committed an entry of that term.")
    } else if term < write.term {
      violation.requirement = .readsConfirmLeadership
      violation.addEvidence("It still acted as leader of the older term \(term).")
    }
  }

  private func explainWrongState(
    of responder: KeyValueResponder, after writes: [Write], upTo index: Int, in violation: inout Violation
  ) {
    let culprit = operations[responder.operation]
    let executed = writes.filter { !$0.isDuplicate }
    violation.addEvidence(
      """
      The reply of n\(responder.node) does not match the committed log, which up to index \(index) \
      gives \(model.describe(state: value(after: executed))).
      """)
    if let last = lastChange(in: executed) {
      violation.addEvidence("The last change is \(last.operation.requestText), at index \(last.index).")
      violation.addWitness(last.operation)
    }
    if let duplicate = duplicate(in: writes, explaining: culprit) {
      violation.addEvidence(
        """
        Executing duplicates would give this reply: \(duplicate.operation.requestText) is at both \
        index \(duplicate.firstIndex) and \(duplicate.index).
        """)
      violation.addWitness(duplicate.operation)
    }
    if responder.restoredIndex > 0 {
      violation.addEvidence(
        """
        n\(responder.node) had restored a snapshot up to index \(responder.restoredIndex), which must \
        replace its whole state.
        """)
    }
  }

  private func isAcknowledgedWrite(_ operation: ClientOperation, before time: Int) -> Bool {
    guard let output = operation.output, let end = operation.return else { return false }
    return end <= time && !model.isReadOnly(operation.input, returning: output)
  }

  private func uncommittedWrite(before culprit: ClientOperation) -> ClientOperation? {
    let committed = Set(log.compactMap(\.operation))
    return operations.last {
      $0.input.key == culprit.input.key && !committed.contains($0.id)
        && isAcknowledgedWrite($0, before: culprit.return ?? .max)
    }
  }

  private func writes(to key: String) -> [Write] {
    var firstIndices: [Int: Int] = [:]
    return zip(1..., log).compactMap { index, entry in
      guard let id = entry.operation, operations[id].input.key == key, operations[id].input != .get(key)
      else { return nil }
      let firstIndex = firstIndices[id] ?? index
      firstIndices[id] = firstIndex
      return Write(index: index, term: entry.term, operation: operations[id], firstIndex: firstIndex)
    }
  }

  private func value(after writes: [Write], from initial: String? = nil) -> String? {
    writes.reduce(initial) { model.step($0, $1.operation.input, returning: nil) ?? $0 }
  }

  private func lastChange(in writes: [Write]) -> Write? {
    var current: String?
    var last: Write?
    for write in writes {
      let next = value(after: [write], from: current)
      if next != current { last = write }
      current = next
    }
    return last
  }

  private func explains(_ writes: [Write], _ operation: ClientOperation) -> Bool {
    model.step(value(after: writes), operation.input, returning: operation.output) != nil
  }

  /// A duplicate whose execution, alone or with all other duplicates, leads to the operation's result.
  private func duplicate(in writes: [Write], explaining operation: ClientOperation) -> Write? {
    let duplicates = writes.filter(\.isDuplicate)
    let single = duplicates.last { duplicate in
      explains(writes.filter { !$0.isDuplicate || $0.index == duplicate.index }, operation)
    }
    return single ?? (explains(writes, operation) ? duplicates.last : nil)
  }
}

extension Violation {
  fileprivate mutating func addWitness(_ operation: KeyValueDiagnosis.ClientOperation) {
    if !witnesses.contains(operation.witness) { witnesses.append(operation.witness) }
  }

  fileprivate mutating func addEvidence(_ sentence: Text) { seen = [seen, sentence].joined(by: " ") }
}
