import HTMLPages

/// The frame of the pages about grades: one file that needs nothing else and runs nothing.
package enum GradingPage {
  package static func html(title: String, setting: [String], body: [String]) throws -> String {
    try PageTemplate.fill(
      "report.html",
      with: [
        "style": PageTemplate.text(of: "grades.css"),
        "title": PageText.markup(title),
        "setting": setting.map { "<p>\(PageText.markup($0))</p>" }.joined(separator: "\n"),
        "body": body.joined(separator: "\n"),
      ])
  }

  /// An id, set apart from the text around it.
  package static func code(_ id: String) -> String { "<code>\(PageText.markup(id))</code>" }

  /// - Parameters:
  ///   - numbers: The columns that hold numbers, from 0.
  ///   - ids: The columns that hold ids.
  package static func table(_ header: [String], _ rows: [[String]], numbers: Set<Int>, ids: Set<Int> = [])
    -> String
  {
    func row(_ cells: [String], _ tag: String) -> String {
      "<tr>"
        + cells.enumerated().map { index, cell in
          let text = tag == "td" && ids.contains(index) ? code(cell) : PageText.markup(cell)
          return "<\(tag)\(numbers.contains(index) ? " class=\"number\"" : "")>\(text)</\(tag)>"
        }.joined() + "</tr>"
    }
    return """
      <div class="scroll"><table>
      <thead>\(row(header, "th"))</thead>
      <tbody>
      \(rows.map { row($0, "td") }.joined(separator: "\n"))
      </tbody>
      </table></div>
      """
  }
}
