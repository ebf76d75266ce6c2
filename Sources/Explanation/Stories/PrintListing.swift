import Diagnosis
import TerminalOutput

/// All that the handlers of a run printed, each line with its virtual time and node.
public enum PrintListing {
  private struct Print {
    let event: RunPicture.Event
    let text: String
  }

  private static let maxLines: Int = 2_000
  private static let maxColumns: Int = 1_000
  /// Of a node's lines that differ only in their numbers, so many are kept at each end.
  private static let keptRepetitions: Int = 3

  /// The whole listing; empty if nothing was printed.
  public static func lines(of picture: RunPicture) -> [StoryLine] {
    titled(prints(of: picture).map(line), of: picture)
  }

  /// The listing with repetitions folded. The prints of the events that explain the failure stay.
  public static func foldedLines(of picture: RunPicture) -> [StoryLine] {
    let prints = prints(of: picture)
    let important = Set(picture.ranking?.prefix(10) ?? [])
    var lines: [StoryLine?] = prints.map(line)
    let groups = prints.indices.grouped {
      "\(prints[$0].event.node) \(prints[$0].text.filter { !$0.isNumber })"
    }
    for group in groups {
      let middle = group.dropFirst(keptRepetitions).dropLast(keptRepetitions)
        .filter { !important.contains(prints[$0].event.id) }
      guard middle.count > keptRepetitions, let first = middle.first, let last = middle.last else { continue }
      for index in middle { lines[index] = nil }
      lines[first] = StoryLine(
        "\(line(prints[first]).text)  (and \(middle.count - 1) similar lines until \(prints[last].event.milliseconds) ms)",
        .grey)
    }
    return titled(lines.compactMap(\.self), of: picture)
  }

  private static func prints(of picture: RunPicture) -> [Print] {
    picture.events.flatMap { event in (event.prints ?? []).map { Print(event: event, text: $0) } }
  }

  private static func line(_ print: Print) -> StoryLine {
    .verbatim(
      Screen.pad(verbatim: "@\(print.event.number)", 6) + EventLines.time(print.event.timeMicroseconds)
        + "n\(print.event.node)  \(print.text)",
      columns: maxColumns)
  }

  private static func titled(_ lines: [StoryLine], of picture: RunPicture) -> [StoryLine] {
    guard !lines.isEmpty else { return [] }
    let isComplete = lines.count <= maxLines && picture.eventsLeftOut == 0
    let shown = lines.suffix(maxLines)
    let title: Text =
      isComplete ? "Your code printed:" : "The last \(shown.count) lines that your code printed:"
    return [StoryLine(title, .bold)] + shown
  }
}
