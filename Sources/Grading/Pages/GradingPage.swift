import Reports

/// The frame of the pages about grades: one file that needs nothing else and runs nothing.
enum GradingPage {
  static func html(title: String, setting: [String], body: [String]) throws -> String {
    try PageTemplate.fill(
      "report.html",
      with: [
        "style": PageTemplate.text(of: "grades.css"),
        "title": PageText.markup(title),
        "setting": setting.map { "<p>\(PageText.markup($0))</p>" }.joined(separator: "\n"),
        "body": body.joined(separator: "\n"),
      ])
  }

  /// - Parameter numbers: The columns that hold numbers, from 0.
  static func table(_ header: [String], _ rows: [[String]], numbers: Set<Int>) -> String {
    func row(_ cells: [String], _ tag: String) -> String {
      "<tr>"
        + cells.enumerated().map { index, cell in
          "<\(tag)\(numbers.contains(index) ? " class=\"number\"" : "")>\(PageText.markup(cell))</\(tag)>"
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
