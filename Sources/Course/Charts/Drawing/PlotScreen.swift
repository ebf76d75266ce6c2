import TerminalOutput

/// A plot on a terminal: a letter for each point, and the box that the bounds leave shaded.
enum PlotScreen {
  private static let rows = 12

  static func lines(_ plot: Chart.Plot, columns: Int) -> [StoryLine] {
    let room = min(64, columns - 8)
    func column(_ value: Double) -> Int { Int((plot.across.place(of: value) * Double(room - 1)).rounded()) }
    func row(_ value: Double) -> Int { Int((plot.upwards.place(of: value) * Double(rows - 1)).rounded()) }
    var cells = Array(repeating: Array(repeating: " ", count: room), count: rows)
    for row in 0...row(plot.upwards.bound) {
      for column in 0...column(plot.across.bound) { cells[row][column] = "░" }
    }
    for point in plot.others { cells[row(point.upwards)][column(point.across)] = "o" }
    cells[row(plot.own.upwards)][column(plot.own.across)] = "█"
    let scale = [
      rows - 1: short(plot.upwards.scale), row(plot.upwards.bound): short(plot.upwards.bound), 0: "0",
    ]
    let grid = cells.enumerated().reversed().map { row, cells in
      StoryLine(Text(verbatim: "  \(padded(scale[row] ?? "")) │\(cells.joined())".trimmedAtEnd))
    }
    var axis = Array(repeating: " ", count: room + 4)
    for value in [0, plot.across.bound, plot.across.scale] {
      for (offset, letter) in short(value).enumerated() { axis[column(value) + offset] = String(letter) }
    }
    return [StoryLine(Text(verbatim: plot.title.shortened(toColumns: columns)), .bold)]
      + StoryLine.wrapped(plot.remark, columns: columns, atMost: 4)
      + StoryLine.wrapped(
        """
        █ \(plot.own.words)   o from \(plot.others.first?.words ?? "") to \
        \(plot.others.last?.words ?? "")   ░ allowed
        """,
        columns: columns, atMost: 2, .grey)
      + [StoryLine("  \(plot.upwards.title)")] + grid
      + [
        StoryLine(Text(verbatim: "       \(axis.joined())".trimmedAtEnd)),
        StoryLine("       \(plot.across.title)"),
      ]
  }

  private static func padded(_ text: String) -> String {
    text.rightAligned(inColumns: 3)
  }

  private static func short(_ value: Double) -> String {
    value == value.rounded() ? "\(Int(value))" : "\((value * 10).rounded() / 10)"
  }
}
