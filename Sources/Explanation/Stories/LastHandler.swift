import Diagnosis
import TerminalOutput

/// The handler that raised an exception, trapped or hung: its node's state, and the events that led to that state.
struct LastHandler {
  private let picture: RunPicture
  private let last: RunPicture.Event

  private static let maxEarlierEvents: Int = 4
  private static let maxFieldLines: Int = 3
  private static let maxUsedFields: Int = 2

  init?(_ picture: RunPicture) {
    guard let last = picture.events.last(where: { $0.kind != .lost }) else { return nil }
    self.picture = picture
    self.last = last
  }

  /// The handler itself, the last changes of what its failing line used, the sender of its message, and the node's last
  /// events that did something.
  var priorities: Timeline.Priorities {
    let active = earlierEvents.filter { event in
      event.kind != .timer || event.isInspected != true || event.prints != nil || !event.sends.isEmpty
        || !picture.substantialChanges(of: event).isEmpty
    }
    let latest = active.suffix(Self.maxEarlierEvents).reversed().map(\.id)[...]
    let marked = [picture.violation.wrongStep].compactMap(\.self)[...]
    let sender = [picture.sender(of: last.id)].compactMap(\.self)[...]
    return [
      ([last.id], .full), (marked, .usual), (lastChangesOfUsedFields, .usual), (sender, .brief),
      (latest, .brief),
      (marked, .full), (latest.prefix(2) + sender + latest, .usual),
    ]
  }

  private var earlierEvents: [RunPicture.Event] {
    picture.events[..<last.id].filter { $0.node == last.node && $0.kind != .lost }
  }

  private var lastChangesOfUsedFields: ArraySlice<Int> {
    guard let row = last.raisingRow, let statement = picture.statements?[row.statement] else { return [] }
    let names = Set(
      statement.pieces.joined().split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init))
    let earlier = earlierEvents
    let changes = names.compactMap { name in
      earlier.last { $0.fieldChanges.contains { $0.path.container.contains(name) } }?.id
    }
    return Set(changes).sorted(by: >).prefix(Self.maxUsedFields)
  }

  /// Whole sections, as many as fit.
  func state(columns: Int, atMost limit: Int) -> [StoryLine] {
    let state = "n\(last.node) at that moment: " + NodeStates(picture).words(last.node, isInHandler: true)
    let status = StoryLine.wrapped(state, columns: columns, indent: "  ", atMost: 2, .bold)
    let sections = [last.kind == .start ? persists(columns: columns) : fields(columns: columns), status]
    return sections.reduce([]) { $0.count + $1.count <= limit ? $1 + $0 : $0 }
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
