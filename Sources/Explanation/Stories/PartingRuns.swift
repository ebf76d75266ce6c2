import Runner
import TerminalOutput

/// Where two runs of one seed part, beside each other where there is room for both.
struct PartingRuns {
  let parting: TraceDivergence
  let sides: SideBySide
  let columns: Int

  /// - Parameter limit: how many lines there may be.
  func lines(atMost limit: Int) -> [StoryLine] {
    var head = [StoryLine.row(parting.place, nil, columns: columns, .bold)]
    if let common = parting.lastCommon { head.append(.row("  both: " + common.text, nil, columns: columns)) }

    let room = max(2, limit - head.count - 1)
    let count = min(room, max(parting.first.count, parting.second.count, 1))
    let rows = (0..<count).map { number in
      let (left, right) = (text(parting.first, number), text(parting.second, number))
      return sides.row(left, right, left == right ? nil : .red)
    }
    let titles = sides.row(parting.firstName, parting.secondName, .grey)
    return Array((head + [titles] + rows).prefix(limit))
  }

  private func text(_ lines: [TraceText.Line], _ number: Int) -> Text {
    guard lines.indices.contains(number) else { return number == lines.count ? "nothing more" : "" }
    let line = lines[number]
    return line.isEvent ? "\(line.time)  \(line.text)" : "  " + line.text
  }
}
