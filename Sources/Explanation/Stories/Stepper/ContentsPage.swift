import Diagnosis
import LabKit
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
    guard !contents.fields.children.isEmpty else { return [] }
    return section("Fields:", contents.fields)
      + section(contents.disk.children.isEmpty ? "The disk is empty." : "Disk:", contents.disk)
  }

  private func section(_ title: Text, _ value: InspectedValue) -> [StoryLine] {
    let parts = value.parts {
      $1.children.isEmpty || $1.wholeText(within: columns - 4 - $0.text.displayColumns) != nil
    }
    let lines = parts.prefix(Self.maxLines).map { part in
      StoryLine.verbatim(
        "  " + FieldSummary.text(of: [part], columns: columns - 2, marksAdditions: false), columns: columns)
    }
    let rest = parts.count - lines.count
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
          Screen.pad(verbatim: "@\(event.number)", 6) + EventLines.time(event.timeMicroseconds)
            + "n\(event.node)  \(FieldSummary.text(of: [change], columns: columns - 23))", columns: columns)
      }
    }
    let names = subjects.joined(separator: ", ")
    let title: Text =
      rows.isEmpty ? "No node has stored anything about \(names) yet." : "The history of \(names):"
    return [StoryLine(title, .bold)] + rows.suffix(Self.maxLines)
  }
}
