import Foundation
import Records
import Reports
import Runner

/// The class on one page: how points are spread, what failed how often, and everybody's points.
public struct ClassPage {
  let grades: ClassGrades
  /// Of each week, in the order of the course.
  let statistics: [ScenarioStatistics]

  public init(_ grades: ClassGrades, statistics: [ScenarioStatistics]) {
    self.grades = grades
    self.statistics = statistics
  }

  public func html(now: Date = Date()) throws -> String {
    let weeks = grades.weeks.indices.filter { index in
      grades.rows.contains { $0.weeks[index].submission != nil }
    }
    return try GradingPage.html(
      title: grades.settings.course,
      setting: [
        "\(grades.rows.count) students, \(TimeWords.text(now, in: grades.settings.timeZone)) "
          + grades.settings.timeZone.identifier
      ], body: weeks.map(section) + [table])
  }

  // MARK: A week

  private func section(_ index: Int) -> String {
    let week = grades.weeks[index]
    let spread = PointSpread(
      grades.rows.compactMap { $0.weeks[index].submission == nil ? nil : $0.weeks[index].hundredths },
      most: 100 * week.maxPoints)
    let missing = grades.rows.count { $0.weeks[index].submission == nil }
    return """
      <section>
      <h2>\(PageText.markup("\(week.week) \(week.title)"))</h2>
      <p>\(PageText.markup(spread.summary(missing: missing)))</p>
      \(spread.count > 0 ? figure(spread, week) : "")
      \(scenarios(statistics[index]))
      </section>
      """
  }

  private func figure(_ spread: PointSpread, _ week: CourseWeek) -> String {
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
      <figcaption>Students by points in \(PageText.markup(week.week))</figcaption>
      <svg viewBox="0 0 \(Int(width)) \(Int(height + foot))" role="img" aria-label="\(words)">
      <line class="axis" x1="0" x2="\(Int(width))" y1="\(Int(height))" y2="\(Int(height))"/>
      \(bars.joined(separator: "\n"))
      </svg>
      </figure>
      """
  }

  private func scenarios(_ statistics: ScenarioStatistics) -> String {
    let failing = statistics.lines.filter { $0.failed > 0 }.sorted { $0.failed > $1.failed }
    guard !statistics.lines.isEmpty else { return "" }
    guard !failing.isEmpty else { return "<p>All graded students passed every scenario.</p>" }
    let rows = failing.map { line in
      let ends = line.others.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map {
        "\(Outcome(rawValue: $0.key)?.words ?? $0.key) \($0.value.count)"
      }
      return [
        "\(line.failed)", "\(line.failed + line.passed)", "\(line.scenario) \(line.title)",
        ends.joined(separator: ", "),
        line.others.values.joined().sorted().prefix(12).joined(separator: " ")
          + (line.failed > 12 ? " …" : ""),
      ]
    }
    return "<h3>Failed scenarios, most frequent first</h3>"
      + GradingPage.table(["failed", "of", "scenario", "how", "students"], rows, numbers: [0, 1])
  }

  // MARK: Everybody

  private var table: String {
    let rows = grades.rows.map { row in
      [row.student.id, row.student.name, row.student.section] + row.weeks.map(\.shortWords)
        + [row.total.map(Decimals.text(hundredths:)) ?? "–"]
    }
    let header =
      ["student", "name", "section"] + grades.weeks.map { "\($0.week) of \($0.maxPoints)" } + ["total"]
    return """
      <section>
      <h2>All students</h2>
      \(GradingPage.table(header, rows, numbers: Set(3..<(4 + grades.weeks.count))))
      </section>
      """
  }
}

extension WeekGrade {
  /// The points, or why there are none, in a word that fits a column.
  public var shortWords: String {
    switch state {
    case .waiting: "to grade"
    case .labError: "lab error"
    case .held: "held"
    case .graded, .notSubmitted: hundredths.map { Decimals.text(hundredths: $0) } ?? "–"
    }
  }
}
