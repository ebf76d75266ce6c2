import Localization
import Runner

/// What the nodes of a recorded run have come to after some of its events.
package struct NodeStates: Sendable {
  package struct Node: Sendable {
    package var isUp = false
    /// The fields of the status that it shows.
    package var status: [String: String] = [:]
    /// When each timer that runs will run out.
    package var timers: [String: Int] = [:]
    /// False for a node that shrinking has removed.
    package var hasStarted: Bool = false
    /// The latest message received since the node started.
    var heard: RunPicture.Event?
  }

  private var nodes: [Node]
  /// The names of each node's fields, in their order.
  let fields: [[String]]
  package let nodeCount: Int
  private let explainer: any WeekExplainer
  private var endMicroseconds: Int

  /// At the end of the run.
  package init(_ picture: RunPicture) {
    self.init(before: picture)
    add(picture.events[...])
    endMicroseconds = picture.endMicroseconds
  }

  /// After so many events.
  package init(_ picture: RunPicture, after count: Int) {
    self.init(before: picture)
    add(picture.events.prefix(count))
  }

  /// Before the picture's first event.
  private init(before picture: RunPicture) {
    let facts = picture.facts
    nodeCount = facts.nodeCount
    explainer = facts.explainer
    fields = (0...nodeCount).map(facts.fieldNames)
    nodes = Array(repeating: Node(), count: nodeCount + 1)
    endMicroseconds = picture.startMicroseconds
    for state in picture.nodesAtStart where nodes.indices.contains(state.node) {
      nodes[state.node].isUp = state.isUp
      nodes[state.node].status = state.status
      nodes[state.node].hasStarted = state.handlersLeftOut != 0
    }
    if picture.nodesAtStart.isEmpty { showFirstValues(of: picture) }
  }

  /// Nodes begin alike: a field that some node changes was before, at every node, what it was at that one.
  private mutating func showFirstValues(of picture: RunPicture) {
    var first: [String: String] = [:]
    for change in picture.events.lazy.flatMap(\.changes) where first[change.field] == nil {
      first[change.field] = change.before
    }
    for node in nodes.indices { nodes[node].status = first.filter { fields[node].contains($0.key) } }
  }

  private mutating func add(_ events: ArraySlice<RunPicture.Event>) {
    for event in events where nodes.indices.contains(event.node) { add(event) }
    endMicroseconds = events.last?.timeMicroseconds ?? endMicroseconds
  }

  private mutating func add(_ event: RunPicture.Event) {
    switch event.kind {
    case .start:
      (nodes[event.node].isUp, nodes[event.node].hasStarted) = (true, true)
      nodes[event.node].timers = [:]
      nodes[event.node].heard = nil
    case .crash:
      nodes[event.node].isUp = false
      nodes[event.node].timers = [:]
    case .receive: nodes[event.node].heard = event
    case .timer: if let label = event.label { nodes[event.node].timers[label] = nil }
    default: break
    }
    for change in event.changes { nodes[event.node].status[change.field] = change.after }
    for effect in event.effects {
      guard let label = effect.label else { continue }
      if effect.kind == .setTimer, let delay = effect.delayMicroseconds {
        // A timer that is never to run out may have the longest time there is.
        let time = event.timeMicroseconds
        nodes[event.node].timers[label] = time + min(delay, Int.max - time)
      } else if effect.kind == .cancelTimer {
        nodes[event.node].timers[label] = nil
      }
    }
  }

  /// A node counted from 1; nil if there is none of that number.
  package subscript(node: Int) -> Node? { node > 0 && nodes.indices.contains(node) ? nodes[node] : nil }

  /// A node's status, timers and last message, in a line.
  ///
  /// - Parameter isInHandler: Whether its handler has not come to its end, and may still set timers.
  package func words(_ node: Int, isInHandler: Bool = false) -> Text {
    guard let state = self[node], state.hasStarted else { return "has not started" }
    guard state.isUp else { return "is down" }
    var parts = explainer.summary(of: node, in: self)
    if state.timers.isEmpty, !isInHandler, explainer.needsTimer { parts.append("NO timer is set") }
    let timers = state.timers.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
    parts += timers.prefix(2).map { name, due in
      let rest = max(0, (due - endMicroseconds) / 1_000)
      return Int(name) == nil ? "\(name) in \(rest) ms" : "timer \(name) in \(rest) ms"
    }
    guard let heard = state.heard else { return (parts + ["no message since its start"]).joined(by: " · ") }
    let silence = endMicroseconds - heard.timeMicroseconds
    if silence >= RunEnd.minSilenceMicroseconds || parts.count < 3 {
      parts.append("heard from n\(heard.from ?? 0) \(silence / 1_000) ms ago")
    }
    return parts.joined(by: " · ")
  }
}

extension NodeStates {
  /// The states after every so many events, so that those between are near.
  package struct Checkpoints: Sendable {
    private static let distance = 256
    private let states: [NodeStates]

    package init(_ picture: RunPicture) {
      var state = NodeStates(before: picture)
      var states = [state]
      for start in stride(from: 0, to: picture.events.count, by: Self.distance) {
        state.add(picture.events[start...].prefix(Self.distance))
        states.append(state)
      }
      self.states = states
    }

    /// What the nodes have come to after so many of the picture's events.
    package func states(after count: Int, of picture: RunPicture) -> NodeStates {
      let passed = min(count / Self.distance, states.count - 1)
      var state = states[passed]
      state.add(picture.events[(passed * Self.distance)..<count])
      return state
    }
  }
}
