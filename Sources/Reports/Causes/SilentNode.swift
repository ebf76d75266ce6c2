/// A node of the student's that used timers, has none set at the end, and has stopped doing anything by itself.
struct SilentNode {
  let node: Int
  /// Its last timer event, or its start: the handler that might have set a timer again.
  let lastTimerEvent: Int
  /// When it last handled anything but a client's request.
  let sinceMicroseconds: Int

  /// A shorter silence is normal between two messages.
  private static let minSilenceMicroseconds: Int = 400_000

  /// The silent nodes at the end of a run.
  static func all(in picture: RunPicture) -> [SilentNode] {
    let states = NodeStates(picture)
    return (1...max(1, picture.facts.nodeCount)).compactMap { node in
      guard !picture.facts.isGiven(node), let state = states[node], state.isUp, state.usesTimers,
        state.timers.isEmpty,
        let last = picture.events.last(where: { $0.node == node && $0.runsHandler && $0.kind != .request }),
        let timer = picture.events.last(where: { $0.node == node && [.timer, .start].contains($0.kind) }),
        picture.endMicroseconds - last.timeMicroseconds >= minSilenceMicroseconds
      else { return nil }
      return SilentNode(node: node, lastTimerEvent: timer.id, sinceMicroseconds: last.timeMicroseconds)
    }
  }
}
