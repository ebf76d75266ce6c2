import Diagnosis
import TerminalOutput

/// The faults and the events that decided a failure, in the order in which they happened.
struct Timeline {
  /// What a terminal shows.
  private(set) var lines: [StoryLine] = []
  /// The events among them.
  private(set) var events: Set<Int> = []

  private let picture: RunPicture
  private let columns: Int

  /// Takes at most `limit` lines.
  init(_ picture: RunPicture, columns: Int, atMost limit: Int, isLong: Bool) {
    self.picture = picture
    self.columns = columns
    let faults = faultLines(atMost: max(1, limit / 4))
    let chosen = choose(room: limit - faults.count, isLong: isLong)
    events = Set(chosen.keys)
    let moments =
      faults.map { (place: $0.place, lines: [$0.line]) } + chosen.map { (place: 3 * $0 + 1, lines: $1) }
    lines = moments.sorted { $0.place < $1.place }.flatMap(\.lines)
  }

  /// What is shown as long as there is room, in order of importance.
  private func priorities(isLong: Bool) -> [(events: ArraySlice<Int>, detail: EventLines.Detail)] {
    let cited = picture.requiredEvents.filter { picture.events[$0].kind != .crash }.prefix(20)
    let ranked = (picture.ranking ?? []).filter { picture.events[$0].kind != .crash }.prefix(12)
    if isLong {
      return [
        (cited.prefix(3), .long), (cited, .brief), (ranked.prefix(6), .long), (ranked, .brief),
        (cited + ranked, .long),
      ]
    }
    guard picture.violation.wrongStep == nil else {
      return [
        (cited.prefix(1), .usual), (cited.prefix(1), .full), (cited.prefix(4), .brief),
        (cited.prefix(3), .usual),
        (cited.prefix(3), .full), (cited.prefix(1).compactMap(picture.sender)[...], .brief),
      ]
    }
    if [.budget, .endless].contains(picture.facts.kind), !cited.isEmpty {
      return [
        (cited.prefix(3), .usual), (ranked.prefix(2), .usual), (cited.prefix(2) + ranked.prefix(1), .full),
        (cited, .brief),
      ]
    }
    // A wrong status may come from the message that the node has believed.
    let failing = picture.violation.subjects == nil ? picture.violation.failingEvent : nil
    let sender = [failing.flatMap(picture.sender)].compactMap(\.self)
    return [
      (cited.prefix(2), .brief), (sender[...], .usual), (cited.prefix(sender.count), .full),
      (ranked.prefix(2), .usual), (cited.prefix(5), .brief),
      (ranked.prefix(1), .full),
      (cited.prefix(1), .usual), (ranked.prefix(4), .usual), (ranked.prefix(4), .brief),
      (ranked.prefix(4) + cited.prefix(1), .full),
      (cited + ranked.prefix(8), .brief),
    ]
  }

  private func choose(room: Int, isLong: Bool) -> [Int: [StoryLine]] {
    let writer = EventLines(picture: picture, columns: columns)
    var chosen: [Int: (detail: EventLines.Detail, lines: [StoryLine])] = [:]
    var room = room
    for (events, detail) in priorities(isLong: isLong) {
      for id in events where detail.rawValue > chosen[id]?.detail.rawValue ?? -1 {
        let lines = writer.lines(of: picture.events[id], detail)
        let cost = lines.count - (chosen[id]?.lines.count ?? 0)
        guard cost <= room else { continue }
        room -= cost
        chosen[id] = (detail, lines)
      }
    }
    return chosen.mapValues(\.lines)
  }

  /// The latest faults get a line each, at their place among the events. Earlier ones share a line.
  private func faultLines(atMost limit: Int) -> [(place: Int, line: StoryLine)] {
    let faults = picture.injectedFaults
    let listed = faults.suffix(faults.count > limit ? limit - 1 : limit).map { fault in
      let text: Text = fault.endMicroseconds.map { "\(fault.text) (until \($0 / 1_000) ms)" } ?? fault.text
      let line = StoryLine.row(
        "\(EventLines.time(fault.microseconds, width: 0))\(text)", nil, columns: columns, .yellow)
      return (place: 3 * fault.event + (fault.followsEvent ? 2 : 0), line: line)
    }
    let others = faults.dropLast(listed.count).grouped(by: \.text).map { alike -> Text in
      "\(alike[0].text) (\(alike.map { String($0.microseconds / 1_000) }.joined(separator: ", ")) ms)"
    }
    guard !others.isEmpty else { return listed }
    let summary: Text = "Earlier faults: \(others.joined(by: "; "))"
    return [(-1, .row(summary, nil, columns: columns, .yellow))] + listed
  }
}
