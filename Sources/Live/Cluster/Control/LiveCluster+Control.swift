import Localization

extension LiveCluster {
  /// Does what is asked for, and says what was done.
  func carryOut(_ request: ControlRequest) throws(ControlRefusal) -> Text {
    switch request {
    case .partition(let groups):
      try check(groups)
      network.withLock { $0.partition(groups) }
      return noted("cut into \(Self.words(groups))")
    case .heal:
      network.withLock { $0.heal() }
      return noted("every link is restored")
    case .kill(let number):
      let node = try node(number)
      guard node.state.process != .down else { throw ControlRefusal("n\(number) is down already") }
      node.mailbox.put(.kill)
      return "n\(number) is killed"
    case .restart(let number):
      try node(number).mailbox.put(.start)
      return "n\(number) restarts"
    case .pause(let number):
      try node(number, that: .running).mailbox.put(.pause)
      return "n\(number) is paused"
    case .resume(let number):
      try node(number, that: .paused).mailbox.put(.resume)
      return "n\(number) resumes"
    case .slow(let number, let delay):
      _ = try node(number)
      guard (0...60_000).contains(delay) else {
        throw ControlRefusal("a delay is 0 to 60000 milliseconds, not \(delay)")
      }
      network.withLock { network in
        for other in nodes where other.number != number {
          network.hurt(number, other.number) { $0.delayMilliseconds = delay }
        }
      }
      return noted("messages from and to n\(number) take \(delay) ms longer")
    case .drop(let from, let to, let percent):
      _ = (try node(from), try node(to))
      guard from != to else {
        throw ControlRefusal("a link is between two nodes, not from n\(from) to itself")
      }
      guard (0...100).contains(percent) else {
        throw ControlRefusal("the loss is a percentage from 0 to 100, not \(percent)")
      }
      network.withLock { $0.hurt(from, to) { $0.lossPercent = percent } }
      return noted("\(percent) of 100 messages between n\(from) and n\(to) are lost")
    case .down:
      end()
      return "the cluster ends"
    }
  }

  private func noted(_ words: Text) -> Text {
    chronicle.note(.network, words)
    return words
  }

  private func node(_ number: Int) throws(ControlRefusal) -> LiveNode {
    guard let node = node(numbered: number) else {
      throw ControlRefusal("there is no node \(number): there are 1 to \(nodes.count)")
    }
    return node
  }

  private func node(
    _ number: Int, that process: LiveNode.State.Process
  ) throws(ControlRefusal) -> LiveNode {
    let node = try node(number)
    let found = node.state.process
    guard found == process else {
      let state: Text = found == .down ? "down" : found == .paused ? "paused" : "running"
      throw ControlRefusal(
        process == .running
          ? "n\(number) is \(state): only a node that runs can do that"
          : "n\(number) is \(state): only a node that is paused can do that")
    }
    return node
  }

  private func check(_ groups: [[Int]]) throws(ControlRefusal) {
    let numbers = groups.joined()
    for number in numbers { _ = try node(number) }
    let twice = Set(numbers.filter { number in numbers.count { $0 == number } > 1 }).sorted()
    let missing = nodes.map(\.number).filter { !numbers.contains($0) }
    let example = nodes.count > 2 ? "1,2|\((3...nodes.count).map(String.init).joined(separator: ","))" : "1|2"
    if let first = twice.first {
      throw ControlRefusal("node \(first) is in two groups: each node is in one, as in \(example)")
    }
    if !missing.isEmpty {
      let names = missing.map(String.init).joined(separator: ", ")
      throw ControlRefusal("no group has node \(names): each node is in one, as in \(example)")
    }
    guard groups.count > 1, !groups.contains([]) else {
      throw ControlRefusal("a partition has two groups or more, none of them empty, as in \(example)")
    }
  }

  private static func words(_ groups: [[Int]]) -> String {
    groups.map { $0.map(String.init).joined(separator: ",") }.joined(separator: " | ")
  }
}
