import LabKit
import Runner

/// Reads what the nodes of a run claim in their statuses. Scripts and checkers both need that.
protocol RaftStatuses {
  var trial: Trial { get }
}

extension RaftStatuses {
  func term(_ node: Int) -> Int { status(node, .term) }

  /// The node that a node has voted for in its term, or 0.
  func vote(_ node: Int) -> Int { status(node, .vote) }

  func commitIndex(_ node: Int) -> Int { status(node, .commitIndex) }

  func lastIndex(_ node: Int) -> Int { status(node, .lastIndex) }

  func snapshotIndex(_ node: Int) -> Int { status(node, .snapshotIndex) }

  func isCandidate(_ node: Int) -> Bool { has(.candidate, node) }

  func isLeader(_ node: Int) -> Bool { has(.leader, node) }

  /// The members as a node reports them.
  func members(_ node: Int) -> [Int] { trial.nodes.filter { status(node, .members) & (1 << ($0 - 1)) != 0 } }

  /// The members that the cluster begins with.
  var firstMembers: [Int] { Array(1...trial.firstMembers) }

  /// The leader of the newest term among some nodes, if there is one.
  func leader(among nodes: [Int]) -> Int? { nodes.filter(isLeader).max { term($0) < term($1) } }

  private func has(_ role: RaftState.Role, _ node: Int) -> Bool {
    trial.isUp[node] && trial.statuses[node][RaftStatus.Field.role.rawValue] == role.rawValue
  }

  private func status(_ node: Int, _ field: RaftStatus.Field) -> Int {
    Int(trial.statuses[node][field.rawValue])
  }
}
