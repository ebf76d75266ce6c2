import LabKit
import Runner

/// Finds the nodes that took part in each request: those from which a chain of messages leads to its reply, and whose first
/// message was sent after the request had arrived.
final class Participants {
  /// By the number of a request that has its reply, the nodes that took part. Its coordinator is one of them.
  private(set) var nodes: [Int: Set<Int>] = [:]
  /// Counts the requests and messages, to order them.
  private var time: Int = 0
  /// For each node, the time of every node's latest message that it can know of.
  private var clocks: [[Int]]
  private var messageClocks: [LinkMessage: [Int]] = [:]
  private var arrivals: [Int: Int] = [:]

  init(nodeCount: Int) {
    clocks = Array(repeating: Array(repeating: 0, count: nodeCount + 1), count: nodeCount + 1)
  }

  func see(_ event: TraceEvent) {
    let node = event.node
    switch event.kind {
    case .requested(let number):
      time += 1
      arrivals[number] = time
    case .sent(let message, _):
      time += 1
      clocks[node][node] = time
      messageClocks[message.id] = clocks[node]
    case .received(let message):
      guard let clock = messageClocks[message.id] else { return }
      clocks[node] = zip(clocks[node], clock).map(max)
    case .replied(let request, _):
      guard let arrival = arrivals[request] else { return }
      nodes[request] = Set(clocks[node].indices.filter { $0 == node || clocks[node][$0] > arrival })
    default: return
    }
  }
}
