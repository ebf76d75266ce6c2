import Localization

/// The nodes' states, as a verdict lists them.
extension RaftStatuses {
  func describe(_ nodes: [Int]) -> Text {
    nodes.filter { trial.boots[$0] > 0 }.map { node -> Text in
      guard trial.isUp[node] else { return "n\(node) down" }
      let role: Text =
        if isLeader(node) { "leader" } else if isCandidate(node) { "candidate" } else { "follower" }
      return "n\(node) \(role) in term \(term(node)), commit \(commitIndex(node))"
    }.joined(by: "; ")
  }

  func describeMembers(_ nodes: [Int]) -> Text {
    nodes.map { node -> Text in
      let names = members(node).map { "n\($0)" }.joined(separator: " ")
      let shown: Text = names.isEmpty ? "none" : Text(verbatim: names)
      return "\(describe([node])), members \(shown)"
    }.joined(by: "; ")
  }
}
