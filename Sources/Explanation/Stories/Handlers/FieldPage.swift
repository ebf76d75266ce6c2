import Diagnosis
import TerminalOutput

/// `lab replay --field`: each event that changed a field, a disk key or a timer.
package struct FieldPage {
  private static let maxChangesPerEvent: Int = 8
  private static let maxFoldedEvents: Int = 15

  private let picture: RunPicture
  private let query: FieldQuery
  private let history: FieldHistory
  private let columns: Int
  private let maxEvents: Int
  private let timer: TimerHistory

  /// Creates the page of a field.
  package init(of query: FieldQuery, in picture: RunPicture, columns: Int, isUnfolded: Bool = false) {
    maxEvents = isUnfolded ? .max : Self.maxFoldedEvents
    self.picture = picture
    self.query = query
    self.columns = columns
    history = FieldHistory(of: query, in: picture)
    timer = TimerHistory(of: query, in: picture)
  }

  /// Why there is no history, and which names there are; nil if there is one.
  package var problem: Text? {
    guard history.ends.isEmpty, timer.entries.isEmpty else { return nil }
    let count = picture.facts.nodeCount
    if let node = query.node, !(1...count).contains(node) {
      return "there is no n\(node): the nodes are n1 to n\(count)"
    }
    let contents = (1...count).filter { query.node ?? $0 == $0 }.map {
      picture.contents(of: $0, after: picture.events.count - 1)
    }
    let timers = picture.events.filter { query.node ?? $0.node == $0.node && picture.isHandledByStudent($0) }
      .flatMap(\.effects).filter { $0.kind == .setTimer }.compactMap(\.label)
    let names = (contents.map(\.fields) + contents.map(\.disk)).flatMap(\.children).map(\.key) + timers
    guard !names.isEmpty else { return "your code has no fields on that node in this run" }
    let list = names.grouped(by: \.self).map { $0[0] }.joined(separator: ", ").cut(toColumns: 600)
    return "nothing is named \(query.text) in this run. The fields, disk keys and timers are: \(list)"
  }

  /// The events, and the value at the end.
  package var lines: [StoryLine] {
    var lines = [StoryLine.row("The history of \(query.text):", nil, columns: columns, .bold)]
    if picture.eventsLeftOut > 0 {
      lines.append(StoryLine("  ⋮ the first \(picture.eventsLeftOut) events are not inspected", .grey))
    }
    if !history.ends.isEmpty {
      lines += history.entries.folded(toCount: maxEvents, self.lines) { gap($0.map(\.event)) } + ends
    }
    guard !timer.entries.isEmpty else { return lines }
    if !history.ends.isEmpty { lines.append(.row("The timer with that name:", nil, columns: columns, .bold)) }
    return lines + timer.entries.folded(toCount: maxEvents, self.lines) { gap($0.map(\.event)) }
      + timer.summaries.flatMap { StoryLine.wrapped($0, columns: columns, indent: "    ", atMost: 3) }
  }

  /// The page, and the commands that show its last change and what it folds.
  package func lines(endingWith commands: ReplayCommands) -> [StoryLine] {
    var footer: [Text] = []
    if max(history.entries.count, timer.entries.count) > maxEvents {
      footer.append("all:    \(commands.field(query)) --unfold")
    }
    let lastChange = history.entries.last { !$0.fields.isEmpty || !$0.disk.isEmpty }
    if let last = lastChange?.event ?? timer.entries.last?.event {
      footer.append("look:   \(commands.at(last + 1))")
    }
    return lines + footer.map { StoryLine($0) }
  }

  private func heading(of event: Int) -> [StoryLine] {
    EventLines(picture: picture, columns: columns).heading(of: picture.events[event])
  }

  private func gap(_ events: [Int]) -> StoryLine {
    .row(
      "  ⋮ \(events.count) more events, @\((events.first ?? 0) + 1) to @\((events.last ?? 0) + 1)", nil,
      columns: columns, .grey)
  }

  private func lines(of entry: TimerHistory.Entry) -> [StoryLine] {
    heading(of: entry.event)
      + entry.changes.flatMap { [StoryLine("    " + $0.text)].placed(at: $0.source, columns: columns) }
  }

  private func lines(of entry: FieldHistory.Entry) -> [StoryLine] {
    let event = picture.events[entry.event]
    var lines = heading(of: entry.event) + rows(entry.fields, source: event.source(ofField:))
    if let first = entry.disk.first, entry.disk == entry.fields {
      lines += [StoryLine("    the same on the disk")].placed(
        at: event.source(ofDisk: first.path), columns: columns)
    } else {
      lines += rows(entry.disk, title: "on the disk: ", source: event.source(ofDisk:))
    }
    if entry.fields.isEmpty, entry.disk.isEmpty {
      lines.append(StoryLine("    the same as before the crash", .grey))
    }
    return lines
  }

  private func rows(_ changes: [ValueChange], title: Text = "", source: (FieldPath) -> String?) -> [StoryLine]
  {
    ChangeRows(columns: columns, limit: Self.maxChangesPerEvent).lines(
      of: changes, title: title, source: source)
  }

  private var ends: [StoryLine] {
    let states = NodeStates(picture)
    func text(_ parts: [ValueChange]) -> Text {
      Text(verbatim: FieldSummary.text(of: parts, columns: 3 * columns, marksAdditions: false))
    }
    let texts = history.ends.map { end -> (node: Int, text: Text) in
      var parts: [Text] = []
      if states[end.node]?.isUp == false {
        parts.append("is down")
      } else if !end.fields.isEmpty {
        parts.append(text(end.fields))
      }
      if !end.disk.isEmpty { parts.append("on the disk: " + text(end.disk)) }
      return (end.node, parts.isEmpty ? "has none" : parts.joined(by: "; "))
    }
    return texts.grouped(by: \.text).flatMap { alike in
      let nodes = alike.map { "n\($0.node)" }.joined(separator: ", ")
      return StoryLine.wrapped(
        "At the end, " + Text(verbatim: nodes + ": ") + alike[0].text, columns: columns, indent: "    ",
        atMost: 6)
    }
  }
}
