import Diagnosis
import TerminalOutput

/// What the nodes report and hold when a check fails.
struct FinalState {
  let picture: RunPicture
  let columns: Int
  let isLong: Bool

  /// Whole sections, as many as fit.
  func lines(atMost limit: Int) -> [StoryLine] {
    guard !picture.events.isEmpty else { return [] }
    if picture.facts.kind == .budget || picture.facts.kind == .endless {
      let citesSteps = !picture.requiredEvents.isEmpty && !isLong
      return MessageLedger(picture: picture, columns: columns).lines(
        atMost: citesSteps ? min(3, limit) : limit)
    }
    // A marked step says more than the state that it has led to.
    let sections =
      picture.violation.wrongStep == nil || isLong
      ? [findings, statuses, downNodes] + fields + [round] : [statuses]
    return sections.reduce([]) { $0.count + $1.count <= limit ? $0 + $1 : $0 }
  }

  private var findings: [StoryLine] {
    guard picture.violation.wrongStep == nil else { return [] }
    return (picture.violation.findings ?? []).flatMap { wrapped($0, atMost: 3, .bold) }
  }

  private var round: [StoryLine] {
    guard let stop = picture.facts.earlyStop, isLong || picture.facts.kind == .progress else { return [] }
    return RepeatedRound(stop: stop, facts: picture.facts).lines(columns: columns, atMost: isLong ? 8 : 3)
  }

  /// A stuck run may wait for a node that is down. Where there are statuses, they say so already.
  private var downNodes: [StoryLine] {
    guard picture.facts.kind == .progress, statuses.isEmpty else { return [] }
    let states = NodeStates(picture)
    let down = (1...max(1, picture.facts.nodeCount)).filter {
      states[$0]?.hasStarted == true && states[$0]?.isUp == false
    }
    return down.isEmpty
      ? []
      : wrapped("At the end, " + down.map { node -> Text in "n\(node) is down" }.joined(by: ", "), atMost: 2)
  }

  /// One section per group of nodes.
  private var fields: [[StoryLine]] {
    let end = RunEnd(picture)
    // A check may find out only later that an event was wrong.
    let isEnd = picture.lastRelevantEvent == picture.events.count - 1
    let label: Text = isEnd ? "At the end, " : "After @\(picture.lastRelevantEvent + 1), "
    let lineCount = (isLong ? 2 : 1) + (picture.violation.subjects == nil ? 0 : 1)
    let limit = isLong ? 7 : 3
    var sections: [[StoryLine]] = []
    // Shorter values say more than a text whose last fields are cut off.
    for tenths in [10, 8, 6] {
      let texts = end.state(columns: (lineCount * (columns - 26) + 22) * tenths / 10).prefix(isLong ? 5 : 2)
      sections = texts.map { wrapped(label + $0, atMost: limit) }
      if texts.allSatisfy({ wrapped(label + $0, atMost: .max).count <= limit }) { break }
    }
    return sections
  }

  /// The logs if the failure is about an entry, and otherwise each node's status if the verdict may rest on it.
  private var statuses: [StoryLine] {
    let explainer = picture.facts.explainer
    let last = picture.lastRelevantEvent
    let table =
      picture.violation.index == nil ? [] : explainer.table(of: picture, after: last, columns: columns)
    let showsTimers = isLong && picture.facts.kind != .safety
    guard showsTimers || table.isEmpty && explainer.showsStatuses && picture.violation.subjects == nil else {
      return table
    }
    let states = showsTimers ? NodeStates(picture) : NodeStates(picture, after: last + 1)
    func text(_ node: Int) -> Text {
      showsTimers || states[node]?.isUp != true
        ? states.words(node) : explainer.summary(of: node, in: states).joined(by: " · ")
    }
    let nodes = (1...max(1, picture.facts.nodeCount)).filter {
      states[$0]?.hasStarted == true && !picture.facts.isGiven($0)
    }
    let rows = nodes.grouped(by: text).flatMap { alike in
      wrapped("  \(alike.map { "n\($0)" }.joined(separator: ", "))  " + text(alike[0]), atMost: 2)
    }
    return table + wrapped("The status that each node reports at the end:", atMost: 2, .bold) + rows
  }

  private func wrapped(_ text: Text, atMost limit: Int, _ colour: Screen.Colour? = nil) -> [StoryLine] {
    StoryLine.wrapped(text, columns: columns, indent: "    ", atMost: limit, colour)
  }
}
