import Runner
import TerminalOutput

/// Where two runs of one seed part, beside each other where there is room for both.
struct PartingRuns {
  let parting: TraceDivergence
  /// All that is said of it, its description among it.
  let message: Text
  let columns: Int

  /// - Parameter limit: how many lines there may be.
  func lines(atMost limit: Int) -> [StoryLine] {
    guard let sides = SideBySide(columns: columns) else {
      return wrapped(message)
    }
    var head = wrapped(parting.introduction) + [StoryLine(), StoryLine(parting.place, .bold)]
    if let common = parting.lastCommon { head.append(StoryLine("  both: " + common.text)) }
    let foot = wrapped(parting.advice)
    let room = max(2, limit - head.count - foot.count - 1)
    let count = min(room, max(parting.first.count, parting.second.count, 1))
    let rows = (0..<count).map { number in
      let (left, right) = (text(parting.first, number), text(parting.second, number))
      return sides.row(left, right, left == right ? nil : .red)
    }
    let titles = sides.row(parting.firstName, parting.secondName, .grey)
    return Array((head + [titles] + rows + foot).prefix(limit))
  }

  private func wrapped(_ text: Text) -> [StoryLine] {
    text.localized.split(separator: "\n").flatMap {
      StoryLine.wrapped(Text(verbatim: $0), columns: columns, indent: "    ", atMost: 4)
    }
  }

  private func text(_ lines: [TraceText.Line], _ number: Int) -> Text {
    guard lines.indices.contains(number) else { return number == lines.count ? "nothing more" : "" }
    let line = lines[number]
    return line.isEvent ? "\(line.time)  \(line.text)" : "  " + line.text
  }
}
