import Diagnosis
import Foundation
import TerminalOutput

/// What `--step` shows of the nodes' insides after an event.
struct ContentsPage {
  let picture: RunPicture
  let event: Int
  let columns: Int

  private static let maxLines: Int = 200

  /// A node's stored properties and its disk; nothing if the run was not inspected.
  func lines(of node: Int) -> [StoryLine] {
    let contents = picture.contents(of: node, after: event)
    guard !contents.fields.isEmpty else { return [] }
    return section("Fields:", contents.fields)
      + section(contents.disk.isEmpty ? "The disk is empty." : "Disk:", contents.disk)
  }

  private func section(_ title: Text, _ values: [String: String]) -> [StoryLine] {
    let paths = values.keys.sorted { $0.compare($1, options: .numeric) == .orderedAscending }
    let lines = paths.prefix(Self.maxLines).map { path in
      StoryLine.verbatim(
        "  " + path + (values[path].flatMap { $0.isEmpty ? nil : ": " + $0 } ?? ""), columns: columns)
    }
    let rest = paths.count - lines.count
    return [StoryLine(title, .bold)] + lines + (rest > 0 ? [StoryLine("  … and \(rest) more")] : [])
  }

  /// All logs side by side, and every change so far of the data that the failure is about.
  func blamedData() -> [StoryLine] {
    let lines = picture.facts.explainer.table(of: picture, after: event, columns: columns) + history()
    return lines.isEmpty
      ? [StoryLine("no node has a log, and the failure names no key, order or account", .yellow)] : lines
  }

  private func history() -> [StoryLine] {
    guard let subjects = picture.violation.subjects else { return [] }
    let rows = picture.events.prefix(event + 1).flatMap { event in
      picture.subjectChanges(of: event).map { change in
        StoryLine.verbatim(
          EventLines.time(event.timeMicroseconds) + "n\(event.node)  \(change.text)", columns: columns)
      }
    }
    let names = subjects.joined(separator: ", ")
    let title: Text =
      rows.isEmpty ? "No node has stored anything about \(names) yet." : "The history of \(names):"
    return [StoryLine(title, .bold)] + rows.suffix(Self.maxLines)
  }
}
