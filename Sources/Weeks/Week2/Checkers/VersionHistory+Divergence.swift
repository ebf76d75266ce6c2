import Checkers

extension VersionHistory {
  /// Adds the newest write on which replicas differ, and puts the stale replicas first.
  ///
  /// - Parameter probes: How many of the last reads each asked one replica alone.
  package func explaining(divergence: Violation, probes: Int) -> Violation {
    let probes = reads.suffix(probes)
    func lacking(_ write: Write) -> [Read] { probes.filter { !$0.returned(write) } }
    let disputed = writes.last { write in
      write.value != nil && !lacking(write).isEmpty && lacking(write).count < probes.count
    }
    guard let disputed else { return divergence }
    // Reads may omit deletions, so a replica that lacks a deleted version is the one that is up to date.
    let deletion = writes.last { write in
      write.value == nil && !write.hasFailed && write.context.map { reads[$0].returned(disputed) } == true
    }
    let stale = deletion == nil ? lacking(disputed) : probes.filter { $0.returned(disputed) }
    let missed = deletion ?? disputed
    let current = probes.map(\.node).filter { !stale.map(\.node).contains($0) }
    var violation = divergence
    violation.expected =
      "anti-entropy brings \(missed.name) from \(names(current)) to \(names(stale.map(\.node)))"
    violation.subjects.insert(Subject(.value, missed.name), at: 0)
    violation.nodes = stale.map(\.node) + current
    violation.witnesses = [missed.witness] + stale.prefix(1).map(\.witness)
    return violation
  }
}

extension VersionHistory.Read {
  fileprivate func returned(_ write: VersionHistory.Write) -> Bool {
    found.contains { $0.name == write.name }
  }
}
