import Diagnosis
import TerminalOutput

/// What each node waits for at the end of a run without progress, and what goes round in it.
struct WaitingNodes {
  let picture: RunPicture
  let columns: Int

  /// - Parameter limit: how many lines there may be.
  func lines(atMost limit: Int) -> [StoryLine] {
    let states = NodeStates(picture)
    var shown: [Int] = []
    for node in (picture.facts.blamedNodes ?? []) + picture.facts.concernedNodes
      + (1...max(1, picture.facts.nodeCount))
    // Nodes that the course provides wait for nothing.
    where !shown.contains(node) && (!picture.facts.isGiven(node) || states[node]?.isUp != true) {
      shown.append(node)
    }
    let asked = picture.operations.filter(\.isConcerned).suffix(2).flatMap(told)
    // Findings are about the stuck node, and what repeats may be unrelated.
    let round =
      picture.violation.findings?.count ?? 0 <= 1 && limit - asked.count >= 4
      ? RepeatedRound(picture)?.lines(columns: columns, atMost: 3) ?? [] : []
    let room = max(1, limit - round.count - asked.count - 1)
    var lines = asked + [StoryLine("What each node is waiting for at the end:", .bold)]
    for node in shown.prefix(room >= shown.count ? shown.count : room - 1).sorted() {
      lines.append(.row("  n\(node)  " + states.words(node), nil, columns: columns))
    }
    let count = lines.count - asked.count - 1
    if count < shown.count { lines.append(StoryLine("  … and \(shown.count - count) more")) }
    return Array((lines + round).prefix(limit))
  }

  /// What the evidence says was asked for, and the answer.
  private func told(_ operation: RunPicture.ClientOperation) -> [StoryLine] {
    guard let request = operation.requests.first.map({ picture.events[$0] }) else { return [] }
    let answer: Text? = operation.replies.last.map {
      "\(operation.result ?? "answered") at \(Milliseconds.words(picture.events[$0].timeMicroseconds))"
    }
    return [
      .row(
        "  \(Milliseconds.words(request.timeMicroseconds))  \(request.words) → \(answer ?? "no answer")", nil,
        columns: columns, .red)
    ]
  }
}
