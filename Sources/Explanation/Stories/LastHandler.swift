import Diagnosis
import TerminalOutput

/// The handler that trapped or hung: its node's state, and the events that led to that state.
struct LastHandler {
  /// The node's last events that did something, the one that sent the message, and the handler itself.
  let events: [RunPicture.Event]
  private let picture: RunPicture
  private let last: RunPicture.Event

  private static let maxEarlierEvents: Int = 4
  private static let maxFieldLines: Int = 3

  init?(_ picture: RunPicture) {
    guard let last = picture.events.last(where: { $0.kind != .lost }) else { return nil }
    let own = picture.events[..<last.id].filter { $0.node == last.node && $0.kind != .lost }
    let active = own.filter { event in
      event.kind != .timer || event.isInspected != true || event.prints != nil || !event.sends.isEmpty
        || !picture.substantialChanges(of: event).isEmpty
    }
    let ids =
      active.suffix(Self.maxEarlierEvents).map(\.id) + [picture.sender(of: last.id) ?? last.id, last.id]
    events = Set(ids).sorted().map { picture.events[$0] }
    self.picture = picture
    self.last = last
  }

  /// The latest events get their details first, as far as `limit` allows.
  func lines(columns: Int, atMost limit: Int) -> [StoryLine] {
    let writer = EventLines(picture: picture, columns: columns)
    let state = "n\(last.node) at that moment: " + NodeStates(picture).words(last.node, isInHandler: true)
    let head = StoryLine.wrapped(state, columns: columns, indent: "  ", atMost: 2, .bold)
    let foot = last.kind == .start ? persists(columns: columns) : fields(columns: columns)
    var rows = events.map {
      writer.lines(of: $0, $0.id == last.id ? .full : .brief, hasEndedProgram: $0.id == last.id)
    }
    for index in events.indices.dropLast() where head.count + foot.count + rows.joined().count > limit {
      rows[index] = []
    }
    for index in events.indices.dropLast().reversed() {
      let detailed = writer.lines(of: events[index], .usual)
      let total = head.count + foot.count + rows.joined().count
      if total + detailed.count - rows[index].count <= limit { rows[index] = detailed }
    }
    return Array((rows.joined() + head + foot).prefix(limit))
  }

  private func fields(columns: Int) -> [StoryLine] {
    guard
      let text = picture.fieldsText(
        of: last.node, after: last.id, columns: Self.maxFieldLines * (columns - 12))
    else { return [] }
    return [StoryLine("Its fields before that handler:", .bold)]
      + StoryLine.wrapped(
        Text(verbatim: "  " + text), columns: columns, indent: "    ", atMost: Self.maxFieldLines)
  }

  /// Where a node that did not survive its restart had written its disk.
  private func persists(columns: Int) -> [StoryLine] {
    let persists = picture.events.filter { $0.node == last.node }.flatMap(\.effects).filter {
      $0.kind == .persist
    }
    let rows = persists.reversed().grouped(by: \.source).prefix(4).map { alike in
      StoryLine.row(
        "  \(alike[0].words)", alike[0].source?.split(separator: "/").last.map(String.init), columns: columns)
    }
    return rows.isEmpty ? [] : [StoryLine("What it had written to its disk:", .bold)] + rows
  }
}
