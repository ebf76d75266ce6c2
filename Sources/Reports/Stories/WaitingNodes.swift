import LabKit

/// What each node waits for at the end of a run without progress, and what goes round in it.
struct WaitingNodes {
  let picture: RunPicture
  let columns: Int

  /// - Parameter limit: how many lines there may be.
  func lines(atMost limit: Int) -> [StoryLine] {
    let states = NodeStates(picture)
    var shown: [Int] = []
    for node in picture.facts.concernedNodes + (1...max(1, picture.facts.nodeCount))
    // Nodes that the course provides wait for nothing.
    where !shown.contains(node) && (!picture.facts.isGiven(node) || states[node]?.isUp != true) {
      shown.append(node)
    }
    let round = RepeatedRound(picture)?.lines(columns: columns, atMost: 5) ?? []
    let asked = picture.operations.filter(\.isConcerned).suffix(2).flatMap(told) + lastHeard
    let broken = self.broken
    let room = max(1, limit - round.count - asked.count - 1 - broken.count)
    var lines = asked + [StoryLine("What each node is waiting for at the end:", .bold)]
    for node in shown.prefix(room >= shown.count ? shown.count : room - 1).sorted() {
      lines.append(.row("  n\(node)  " + states.words(node), nil, columns: columns))
    }
    let count = lines.count - asked.count - 1
    if count < shown.count { lines.append(StoryLine("  … and \(shown.count - count) more")) }
    return Array((lines + broken + round).prefix(limit))
  }

  /// What is broken still, or was broken last.
  private var broken: [StoryLine] {
    let still = picture.faults.filter { $0.endMicroseconds == nil && $0.kind != .crashed }.map(\.story)
    var words = "  faults still active: " + still.joined(separator: "; ")
    if still.isEmpty {
      let ended = picture.faults.compactMap { fault in fault.endMicroseconds.map { (fault: fault, end: $0) } }
      guard let last = ended.max(by: { $0.end < $1.end }) else { return [] }
      words =
        "  last fault: \(last.fault.story), from \(Milliseconds.words(last.fault.startMicroseconds)) to "
        + "\(Milliseconds.words(last.end))"
    }
    return [.row(words, nil, columns: columns, .yellow)]
  }

  /// What was last heard of the order or letter that the evidence names.
  private var lastHeard: [StoryLine] {
    let events = (picture.violation.named ?? []).suffix(2).map { picture.events[$0] }
    let lines = events.flatMap { event in
      let said = event.effects.first { [.send, .reply].contains($0.kind) }
      let line = StoryLine.row(
        "  \(Milliseconds.words(event.timeMicroseconds))  \(event.story)", said == nil ? event.place : nil,
        columns: columns)
      return [line] + (said.map { [.row("      " + $0.words, $0.place, columns: columns)] } ?? [])
    }
    return lines.isEmpty ? [] : [StoryLine("The last events that mention it:", .bold)] + lines
  }

  /// What the evidence says was asked for, and the answer.
  private func told(_ operation: RunPicture.ClientOperation) -> [StoryLine] {
    guard let request = operation.requests.first.map({ picture.events[$0] }) else { return [] }
    let answer = operation.replies.last.map {
      "\(operation.result ?? "answered") at \(Milliseconds.words(picture.events[$0].timeMicroseconds))"
    }
    return [
      .row(
        "  \(Milliseconds.words(request.timeMicroseconds))  \(request.words) → \(answer ?? "no answer")", nil,
        columns: columns, .red)
    ]
  }
}
