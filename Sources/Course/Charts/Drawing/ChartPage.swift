import HTMLPages
import TerminalOutput

/// A chart as one HTML file that needs nothing else: a drawing a column, beside each other or, on a narrow screen, below.
public enum ChartPage {
  public static func html(_ chart: Chart) throws -> String {
    try PageTemplate.fill(
      "report.html",
      with: [
        "style": PageTemplate.text(of: "chart.css"),
        "title": PageText.markup(chart.title), "setting": "<p>\(PageText.markup(chart.setting))</p>",
        "body": sections(of: chart).joined(separator: "\n"),
      ])
  }

  private static func sections(of chart: Chart) -> [String] {
    chart.plots.map(PlotDrawing.section) + chart.timelines.map(TimelineDrawing.section)
      + chart.panels.map(section)
  }

  private static func section(_ panel: Chart.Panel) -> String {
    let drawings = panel.columns.indices.map { drawing(panel, column: $0) }
    return """
      <section>
      <h2>\(PageText.markup(panel.title))</h2>
      <p>\(PageText.markup(panel.remark))</p>
      \(key(panel))
      <div class="columns">
      \(drawings.joined(separator: "\n"))
      </div>
      </section>
      """
  }

  private static func key(_ panel: Chart.Panel) -> String {
    guard !panel.parts.isEmpty else { return "" }
    let items = zip(["first", "second"], panel.parts).map { style, words in
      "<li><svg width=\"14\" height=\"14\" aria-hidden=\"true\"><rect class=\"\(style)\" width=\"14\" height=\"14\" rx=\"2\"/></svg> \(PageText.markup(words))</li>"
    }
    return "<ul class=\"key\">\(items.joined())</ul>"
  }

  // MARK: A drawing

  private static let (width, rowHeight, barHeight) = (340, 24, 15)
  private static let characterWidth = 8

  /// One column of a panel: the titles of the rows, their bars, and the figure behind each.
  private static func drawing(_ panel: Chart.Panel, column: Int) -> String {
    let rows = panel.rows.compactMap { row in
      row.cells.indices.contains(column) ? (title: row.title, cell: row.cells[column]) : nil
    }
    let left = 16 + characterWidth * min(20, rows.map(\.title.localized.displayColumns).max() ?? 0)
    let bars = rows.filter { !$0.cell.parts.isEmpty }
    let right = 14 + characterWidth * (bars.map(\.cell.words.localized.displayColumns).max() ?? 0)
    let scale = panel.scale(ofColumn: column)
    let unit = scale > 0 ? Double(width - left - right) / scale : 0
    let height = rows.count * rowHeight + 4
    let title = PageText.markup(panel.columns[column])
    let inWords = PageText.markup(rows.map { "\($0.title): \($0.cell.words)" }.joined(by: "; "))
    var svg =
      "<svg viewBox=\"0 0 \(width) \(height)\" role=\"img\" aria-label=\"\(title): \(inWords)\">"
    if !bars.isEmpty {
      svg += "<line class=\"axis\" x1=\"\(left)\" x2=\"\(left)\" y1=\"0\" y2=\"\(bars.count * rowHeight)\"/>"
    }
    for (number, row) in rows.enumerated() {
      svg += line(row.title, row.cell, y: number * rowHeight, left: left, unit: unit)
    }
    return "<figure><figcaption>\(title)</figcaption>\(svg)</svg></figure>"
  }

  private static func line(_ title: Text, _ cell: Chart.Cell, y: Int, left: Int, unit: Double) -> String {
    let base = y + 16
    let tip = PageText.markup("\(title): \(cell.words)")
    var svg = "<g><title>\(tip)</title>"
    svg += "<text class=\"title\" x=\"\(left - 8)\" y=\"\(base)\">\(PageText.markup(title))</text>"
    var x = Double(left)
    for (style, part) in zip(["first", "second"], cell.parts) where part > 0 {
      // What is there at all is seen.
      let length = max(1.5, part * unit)
      svg +=
        "<rect class=\"\(style)\" x=\"\(rounded(x))\" y=\"\(y + 4)\" width=\"\(rounded(length))\" height=\"\(barHeight)\"/>"
      x += length
    }
    let style = cell.parts.isEmpty ? "words" : "figure"
    return svg
      + "<text class=\"\(style)\" x=\"\(rounded(x + 6))\" y=\"\(base)\">\(PageText.markup(cell.words))</text></g>"
  }

  /// To a tenth of a pixel.
  private static func rounded(_ number: Double) -> String { "\((number * 10).rounded() / 10)" }
}
