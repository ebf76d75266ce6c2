import LabKit

/// How `lab test` tests the server. For the reference, type: lab read projects
public func makeProject() -> AnyProject {
  let project = Project(Server.self)

  // What a client sends next. It goes to a random node unless you choose one.
  project.workload { client in
    if client.random(in: 0...1) == 0 { return .read }
    client.node = client.members[0]
    return .add(amount: client.random(in: 1...9))
  }

  // Checked after every handler. A node that is down is nil, and is not in `cluster.nodes`.
  project.invariant("No backup is ahead of the primary") { cluster in
    guard let primary = cluster[1] else { return true }
    for node in cluster.nodes where node.total > primary.total {
      let message = "\(node.id) has \(node.total), but the primary has \(primary.total)."
      return cluster.violation(message, nodes: [node.id, primary.id])
    }
    return true
  }

  // Checked after the faults have stopped.
  project.goal("All nodes have the same total") { cluster in
    Set(cluster.nodes.map(\.total)).count == 1
  }

  project.scenario("chaos", nodes: [3, 5], faults: [.crash, .partition, .loss, .duplication, .delay])
  return project
}
