import GradePolicy
import GradebookDatabase
import HTMLPages
import Platform
import Runner

extension StudentFeedback {
  /// The page as HTML, in one file that needs nothing else.
  public func page() throws -> String {
    var setting: [Text] = ["\(course), \(studentWords)"]
    if let digest = grade.submission?.digest.prefix(12) {
      setting.append(received.map { "Submitted \($0), digest \(digest)." } ?? "Submission digest \(digest).")
    }
    var body = problems.map {
      "<section><h2>\(PageText.markup($0.title))</h2><pre>\(PageText.markup($0.message))</pre></section>"
    }
    if !grade.parts.isEmpty {
      let rows = grade.parts.map { part in
        [
          Decimals.text(hundredths: part.hundredths),
          part.maxHundredths.map { Decimals.text(hundredths: $0) } ?? "", Self.label(of: part).localized,
        ]
      }
      let heading: Text = "Your points"
      let table = GradingPage.table(Self.partHeadings.map(\.localized), rows, numbers: [0, 1])
      body.append("<section><h2>\(PageText.markup(heading))</h2>\(table)</section>")
    }
    if !remarks.isEmpty {
      body.append(
        "<section><ul>\(remarks.map { "<li>· \(PageText.markup($0))</li>" }.joined())</ul></section>")
    }
    for stage in grade.stages {
      guard let scenarios = scenarios[stage.id], !scenarios.isEmpty else { continue }
      body.append(
        """
        <section><h2>\(PageText.markup(Self.heading(of: stage)))</h2>
        <ul>
        \(Self.items(scenarios).joined(separator: "\n"))
        </ul></section>
        """)
    }
    return try GradingPage.html(
      title: "\(title.localized): \(summary.localized)", setting: setting.map(\.localized), body: body)
  }

  /// A line per scenario, and one for all that are not implemented.
  private static func items(_ scenarios: [Scenario]) -> [String] {
    let items = scenarios.filter { !$0.isNotImplemented }.map(item)
    let missing = scenarios.filter(\.isNotImplemented)
    guard !missing.isEmpty else { return items }
    let ids = missing.map { GradingPage.code($0.id) }.joined(separator: " ")
    return items + [
      "<li><span class=\"failed\">✘ \(PageText.markup(Outcome.notImplemented.words))</span> \(missing.score) \(ids)</li>"
    ]
  }

  private static func item(_ scenario: Scenario) -> String {
    let verdict: Text = scenario.isPassed ? "✔ passed" : "✘ not passed"
    let style: String = scenario.isPassed ? "passed" : "failed"
    let mark = "<span class=\"\(style)\">\(PageText.markup(verdict))</span>"
    let words = scenario.words.map { "<span class=\"why\">\(PageText.markup($0))</span>" } ?? ""
    return "<li>\(mark) \([scenario].score) \(GradingPage.code(scenario.id)) "
      + "\(PageText.markup(scenario.title))\(words)\(scenario.run.map(markup) ?? "")</li>"
  }

  private static func markup(_ run: FailingRun) -> String {
    let (reproduce, diagram): (Text, Text) = ("Reproduce it", "Diagram of the run")
    let command = run.command.map { "\(PageText.markup(reproduce)): <code>\(PageText.markup($0))</code>" }
    let page = run.pageAddress.map { "<a href=\"\($0)\">\(PageText.markup(diagram))</a>" }
    let lines = [PageText.markup(run.words), command, page].compactMap { $0 }
    return "<span class=\"run\">\(lines.joined(separator: "<br>"))</span>"
  }
}
