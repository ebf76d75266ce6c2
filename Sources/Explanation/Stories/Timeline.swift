import Checkers
import Diagnosis
import TerminalOutput

/// The faults and the events that decided a failure, in the order in which they happened.
struct Timeline {
  /// What a terminal shows.
  private(set) var lines: [StoryLine] = []
  /// The events among them.
  private(set) var events: Set<Int> = []
  /// False if the run has more faults than fit.
  private(set) var showsAllFaults: Bool = true

  /// Of the events that must be shown, so many get their details whatever room there is, and so many get a line.
  private static let maxDetailedRequired: Int = 3
  private static let maxRequired: Int = 20
  /// Of the ranked events, so many get their details before so many get a line.
  private static let detailedRanked: Int = 4
  private static let maxRanked: Int = 12
  /// A timeline gets so many lines even on a screen that is full.
  private static let minLines: Int = 12
  private static let maxFaultLines: Int = 4
  private static let maxSummaryLines: Int = 2

  private let picture: RunPicture
  private let columns: Int

  /// Fills `limit` lines: the faults and the required events first, then the others by rank.
  init(_ picture: RunPicture, columns: Int, atMost limit: Int) {
    self.picture = picture
    self.columns = columns
    let limit = max(Self.minLines, limit)
    let (summary, faults) = faultLines(atMost: min(Self.maxFaultLines, limit / 4))
    let chosen = choose(room: limit - summary.count - faults.count - ending.count)
    events = Set(chosen.keys)
    let moments =
      faults.map { (place: $0.place, lines: [$0.line]) } + chosen.map { (place: 3 * $0 + 1, lines: $1) }
    lines = summary + moments.sorted { $0.place < $1.place }.flatMap(\.lines) + ending
  }

  /// The check that failed, if that was at no event, and what the marks mean.
  private var ending: [StoryLine] {
    var lines: [StoryLine] = []
    let isMarked = picture.facts.kind == .safety
    if picture.violation.failingEvent == nil, isMarked {
      // An early stop only skips the wait.
      let end = picture.facts.earlyStop.map { 1_000 * $0.deadlineMilliseconds } ?? picture.endMicroseconds
      lines.append(StoryLine(Text(verbatim: EventLines.time(end)) + "the check fails ✘", .red))
    }
    var legend: [Text] = []
    if let wrong = picture.violation.wrongStep {
      legend.append(
        picture.diagnosedWrongSteps.contains(wrong)
          ? "◀ the first step that is known to be wrong"
          : "◀ sends what the check rejects, perhaps after an earlier mistake")
      if isMarked { legend.append("✘ where the check failed") }
    } else if picture.violation.failingEvent != nil {
      legend.append("✘ where the check failed; the mistake may be in an earlier step")
    }
    guard !legend.isEmpty else { return lines }
    return lines
      + StoryLine.wrapped("  " + legend.joined(by: "; "), columns: columns, indent: "  ", atMost: 3, .grey)
  }

  private func choose(room: Int) -> [Int: [StoryLine]] {
    let writer = EventLines(picture: picture, columns: columns)
    var chosen: [Int: [StoryLine]] = [:]
    var room = room
    func show(_ id: Int, _ detail: EventLines.Detail, isForced: Bool = false) -> Bool {
      let lines = writer.lines(of: picture.events[id], detail)
      let cost = lines.count - (chosen[id]?.count ?? 0)
      guard isForced || cost <= room else { return false }
      room -= cost
      chosen[id] = lines
      return true
    }
    let required = picture.requiredEvents.prefix(Self.maxRequired)
    // Of many events that a violation counts, none matters more than the others.
    let detailed = required.count > 2 * Self.maxDetailedRequired ? 1 : Self.maxDetailedRequired
    for (rank, id) in required.enumerated() {
      _ = show(id, rank < detailed ? .full : .cited, isForced: true)
    }
    let ranked = (picture.ranking ?? []).filter { !required.prefix(detailed).contains($0) }.prefix(
      Self.maxRanked)
    for (rank, id) in ranked.enumerated() where room > 0 {
      if rank < Self.detailedRanked, show(id, .usual) { continue }
      if chosen[id] == nil { _ = show(id, .brief) }
    }
    for id in required.dropFirst(detailed) + ranked where chosen[id] != nil { _ = show(id, .usual) }
    return chosen
  }

  // MARK: Faults

  /// The latest faults get a line each, at their place among the events. Earlier ones share a summary.
  private mutating func faultLines(atMost limit: Int) -> (
    summary: [StoryLine], lines: [(place: Int, line: StoryLine)]
  ) {
    let faults = picture.injectedFaults
    var summary: [StoryLine] = []
    var listed = min(faults.count, limit + 1)
    while listed + summary.count > limit, listed > 0 {
      listed -= 1
      summary = self.summary(of: faults.dropLast(listed), atMost: .max)
    }
    if summary.count > max(limit, Self.maxSummaryLines) {
      showsAllFaults = false
      summary = self.summary(of: faults, atMost: min(limit, Self.maxSummaryLines))
    }
    let lines = faults.suffix(listed).map { fault in
      let text: Text = fault.endMicroseconds.map { "\(fault.text) (until \($0 / 1_000) ms)" } ?? fault.text
      let line = StoryLine.row(
        "\(EventLines.time(fault.microseconds))\(text)", fault.place, columns: columns, .yellow)
      return (place: 3 * fault.event + (fault.followsEvent ? 2 : 0), line: line)
    }
    return (summary, lines)
  }

  private func summary(of faults: [InjectedFault], atMost limit: Int) -> [StoryLine] {
    let parts = faults.grouped(by: \.text).map { alike -> Text in
      "\(alike[0].text) (\(alike.map { String($0.microseconds / 1_000) }.joined(separator: ", ")) ms)"
    }
    let text: Text = "  Earlier faults: \(parts.joined(by: "; "))"
    return StoryLine.wrapped(text, columns: columns, indent: "    ", atMost: limit, .yellow)
  }
}
