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

  /// The top events get their details before others get a line.
  private static let detailedEvents: Int = 4
  private static let minRoomForDetails: Int = 5
  private static let maxFaultLines: Int = 4
  private static let maxSummaryLines: Int = 2

  private let picture: RunPicture
  private let columns: Int

  /// Fills at most `limit` lines: faults first, then events by rank, then their details.
  init(_ picture: RunPicture, columns: Int, atMost limit: Int) {
    self.picture = picture
    self.columns = columns
    guard limit > 0 else {
      showsAllFaults = picture.injectedFaults.isEmpty
      return
    }
    let violation = markedViolation
    let ending = self.ending(hasViolation: violation != nil)
    let (summary, faults) = faultLines(atMost: max(1, min(Self.maxFaultLines, limit / 4)))
    let chosen = choose(violation: violation, room: limit - summary.count - faults.count - ending.count)
    events = Set(chosen.keys)
    let moments =
      faults.map { (place: $0.place, lines: [$0.line]) } + chosen.map { (place: 3 * $0 + 1, lines: $1) }
    lines = Array((summary + moments.sorted { $0.place < $1.place }.flatMap(\.lines) + ending).suffix(limit))
  }

  /// The event at which the property was violated; nil if time ran out instead.
  private var markedViolation: Int? {
    guard picture.facts.kind != .progress, picture.facts.kind != .budget, let event = picture.violation.event
    else { return nil }
    let isWitness = !picture.facts.witnesses.isEmpty || picture.violation.named?.last == event
    return isWitness || picture.endMicroseconds - picture.events[event].timeMicroseconds <= 20_000
      ? event : nil
  }

  private func ending(hasViolation: Bool) -> [StoryLine] {
    guard !hasViolation, picture.facts.kind != .progress, picture.facts.kind != .budget else { return [] }
    return [
      StoryLine(Text(verbatim: EventLines.time(picture.endMicroseconds)) + "violated by this time ✘", .red)
    ]
  }

  private func choose(violation: Int?, room: Int) -> [Int: [StoryLine]] {
    let writer = EventLines(picture: picture, columns: columns)
    let order =
      [violation].compactMap(\.self) + (picture.ranking ?? []).filter { $0 != violation }.prefix(60)
    var chosen: [Int: [StoryLine]] = [:]
    var room = room
    func show(_ id: Int, isDetailed: Bool) {
      let lines = writer.lines(of: picture.events[id], isViolation: id == violation, isDetailed: isDetailed)
      let cost = lines.count - (chosen[id]?.count ?? 0)
      guard cost <= room else { return }
      room -= cost
      chosen[id] = lines
    }
    for (rank, id) in order.enumerated() where room > 0 {
      show(id, isDetailed: false)
      if rank < Self.detailedEvents, room >= Self.minRoomForDetails { show(id, isDetailed: true) }
    }
    for id in order where chosen[id] != nil { show(id, isDetailed: true) }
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
