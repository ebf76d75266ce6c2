import Foundation
import GradePolicy
import GradebookDatabase
import HTMLPages
import Platform
import Runner
import Settings
import SharedRecords

/// The class on one page: how points are spread, what failed how often, and everybody's points.
public struct ClassPage {
  let grades: ClassGrades
  /// Of each column.
  let statistics: [ScenarioStatistics]

  public init(_ grades: ClassGrades, statistics: [ScenarioStatistics]) {
    self.grades = grades
    self.statistics = statistics
  }

  /// The page, between sections of HTML that come first and last.
  public func html(after leading: [String] = [], before trailing: [String] = [], now: Date = Date()) throws
    -> String
  {
    let graded = grades.columns.indices.filter { index in
      grades.rows.contains { $0.cells[index].submission != nil }
    }
    return try GradingPage.html(
      title: grades.settings.course,
      setting: [
        "\(grades.rows.count.counted("student")), \(TimeWords.text(now, in: grades.settings.timeZone)) "
          + grades.settings.timeZone.identifier
      ], body: leading + graded.map(section) + [table] + trailing)
  }

  // MARK: A week or an assignment

  private func section(_ index: Int) -> String {
    let item = grades.columns[index]
    let summary = ColumnSummary(of: index, in: grades)
    return """
      <section>
      <h2>\(PageText.markup(item.label))</h2>
      <p>\(PageText.markup(summary.text))</p>
      \(summary.spread.count > 0 ? figure(summary.spread, item) : "")
      \(scenarios(statistics[index]))
      </section>
      """
  }

  private func figure(_ spread: PointSpread, _ item: GradeItem) -> String {
    let (width, height, foot) = (600.0, 150.0, 34.0)
    let step = width / Double(spread.bins.count)
    let tallest = Double(max(1, spread.bins.map(\.count).max() ?? 1))
    let bars = spread.bins.enumerated().map { index, bin in
      let length = (height - 20) * Double(bin.count) / tallest
      let middle = Int(step * (Double(index) + 0.5))
      return """
        <rect class="bar" x="\(Int(step * Double(index)) + 3)" y="\(Int(height - length))" width="\(Int(step) - 6)" height="\(Int(length))"/>
        <text x="\(middle)" y="\(Int(height - length) - 5)">\(bin.count)</text>
        <text class="scale" x="\(middle)" y="\(Int(height) + 16)">\(bin.label)</text>
        """
    }
    let words = spread.bins.map { "\($0.label) points: \($0.count)" }.joined(separator: ", ")
    return """
      <figure>
      <figcaption>Students by points in \(PageText.markup(item.name))</figcaption>
      <svg viewBox="0 0 \(Int(width)) \(Int(height + foot))" role="img" aria-label="\(words)">
      <line class="axis" x1="0" x2="\(Int(width))" y1="\(Int(height))" y2="\(Int(height))"/>
      \(bars.joined(separator: "\n"))
      </svg>
      </figure>
      """
  }

  private func scenarios(_ statistics: ScenarioStatistics) -> String {
    guard !statistics.lines.isEmpty else { return "" }
    guard statistics.lines.contains(where: { $0.failed > 0 }) else {
      return "<p>All graded students passed every scenario.</p>"
    }
    return failures(statistics.lines) + missingStages(statistics.lines)
  }

  private func failures(_ lines: [ScenarioStatistics.Line]) -> String {
    let failing = lines.map { line in
      var line = line
      line.others[Outcome.notImplemented.rawValue] = nil
      return line
    }.filter { $0.failed > 0 }.sorted { $0.failed > $1.failed }
    guard !failing.isEmpty else { return "" }
    let rows = failing.map { line in
      let ends = line.others.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map {
        "\(Outcome(rawValue: $0.key)?.words.english ?? $0.key) \($0.value.count)"
      }
      return [
        "\(line.failed)", "\(line.failed + line.passed)", line.scenario,
        line.title + (line.isBonus ? " (bonus)" : ""),
        ends.joined(separator: ", "), Self.names(line.others.values.joined()),
      ]
    }
    return "<h3>Failed scenarios, most frequent first</h3>"
      + GradingPage.table(
        ["failed", "of", "scenario", "title", "how", "students"], rows, numbers: [0, 1], ids: [2])
  }

  /// A row per stage, because a missing function fails all of its scenarios alike.
  private func missingStages(_ lines: [ScenarioStatistics.Line]) -> String {
    let key = Outcome.notImplemented.rawValue
    let stages = Dictionary(grouping: lines.filter { $0.others[key] != nil }, by: \.stage).sorted {
      $0.key < $1.key
    }
    guard !stages.isEmpty else { return "" }
    let rows = stages.map { stage, lines in
      let students = Set(lines.flatMap { $0.others[key] ?? [] })
      let title = grades.schedule.course.flatMap(\.stages).first { $0.id == stage }?.title ?? ""
      return [
        "\(students.count)", stage, title + (lines[0].isBonus ? " (bonus)" : ""), "\(lines.count)",
        Self.names(students),
      ]
    }
    return "<h3>Not implemented, wholly or in part</h3>"
      + GradingPage.table(
        ["count", "stage", "title", "scenarios", "students"], rows, numbers: [0, 3], ids: [1])
  }

  private static func names(_ students: some Collection<String>) -> String {
    students.sorted().prefix(12).joined(separator: " ") + (students.count > 12 ? " …" : "")
  }

  // MARK: Everybody

  private var table: String {
    let rows = grades.rows.map { row in
      [row.student.id, row.student.name, row.student.section] + row.cells.map(\.markedWords)
        + [row.total.map(Decimals.text(hundredths:)) ?? "–"]
    }
    let hasOutdated = grades.rows.contains { $0.cells.contains { !$0.outdated.isEmpty } }
    let header =
      ["student", "name", "section"] + grades.columns.map { "\($0.name) of \($0.maxPoints)" } + [
        "total of \(grades.maxPoints)"
      ]
    return """
      <section>
      <h2>All students</h2>
      \(hasOutdated ? "<p>* or outdated: the checks or lab have changed since this was graded.</p>" : "")
      \(grades.shares.map { "<p>Weights: \(PageText.markup($0))</p>" } ?? "")
      \(GradingPage.table(header, rows, numbers: Set(3..<(4 + grades.columns.count))))
      </section>
      """
  }
}
