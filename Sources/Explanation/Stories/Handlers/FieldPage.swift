import Diagnosis
import TerminalOutput

/// `lab replay --field`: each event that changed a field or a disk key.
package struct FieldPage {
  private static let maxChangesPerEvent: Int = 8

  private let picture: RunPicture
  private let query: FieldQuery
  private let history: FieldHistory
  private let columns: Int

  /// Creates the page of a field.
  package init(of query: FieldQuery, in picture: RunPicture, columns: Int) {
    self.picture = picture
    self.query = query
    self.columns = columns
    history = FieldHistory(of: query, in: picture)
  }

  /// Why there is no history, and which names there are; nil if there is one.
  package var problem: Text? {
    guard history.ends.isEmpty else { return nil }
    let count = picture.facts.nodeCount
    if let node = query.node, !(1...count).contains(node) {
      return "there is no n\(node): the nodes are n1 to n\(count)"
    }
    let contents = (1...count).filter { query.node ?? $0 == $0 }.map {
      picture.contents(of: $0, after: picture.events.count - 1)
    }
    let names = (contents.map(\.fields) + contents.map(\.disk)).flatMap(\.children).map(\.key)
    guard !names.isEmpty else { return "your code has no fields on that node in this run" }
    let list = names.grouped(by: \.self).map { $0[0] }.joined(separator: ", ").cut(toColumns: 600)
    return "nothing is named \(query.text) in this run. The fields and disk keys are: \(list)"
  }

  /// The events, and the value at the end.
  package var lines: [StoryLine] {
    let writer = EventLines(picture: picture, columns: columns)
    var lines = [StoryLine.row("The history of \(query.text):", nil, columns: columns, .bold)]
    if picture.eventsLeftOut > 0 {
      lines.append(StoryLine("  ⋮ the first \(picture.eventsLeftOut) events are not inspected", .grey))
    }
    for entry in history.entries {
      let event = picture.events[entry.event]
      lines += writer.heading(of: event)
      lines += rows(entry.fields, source: event.source(ofField:))
      if let first = entry.disk.first, entry.disk == entry.fields {
        lines += [StoryLine("    the same on the disk")].placed(
          at: event.source(ofDisk: first.path), columns: columns)
      } else {
        lines += rows(entry.disk, title: "on the disk: ", source: event.source(ofDisk:))
      }
      if entry.fields.isEmpty, entry.disk.isEmpty {
        lines.append(StoryLine("    the same as before the crash", .grey))
      }
    }
    return lines + ends
  }

  /// The page, and the command that shows its last change.
  package func lines(endingWith commands: ReplayCommands) -> [StoryLine] {
    let last = history.entries.last { !$0.fields.isEmpty || !$0.disk.isEmpty }
    return lines + (last.map { [StoryLine("look:   \(commands.at($0.event + 1))")] } ?? [])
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
