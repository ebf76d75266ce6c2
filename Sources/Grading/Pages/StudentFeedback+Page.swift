import Records
import Reports

extension StudentFeedback {
  /// The page as HTML, in one file that needs nothing else.
  public func page() throws -> String {
    var setting = ["\(course), \(studentWords)"]
    if let received, let submission = grade.submission {
      setting.append("Submitted \(received), digest \(submission.digest.prefix(12)).")
    }
    var body: [String] = []
    if let message {
      body.append("<section><h2>\(messageTitle)</h2><pre>\(PageText.markup(message))</pre></section>")
    }
    if !grade.parts.isEmpty {
      let rows = grade.parts.map { part in
        [
          Decimals.text(hundredths: part.hundredths),
          part.maxHundredths.map { Decimals.text(hundredths: $0) } ?? "", part.words,
        ]
      }
      body.append(
        "<section><h2>Your points</h2>\(GradingPage.table(["points", "of", "for"], rows, numbers: [0, 1]))</section>"
      )
    }
    if !grade.notes.isEmpty {
      body.append(
        "<section><ul>\(grade.notes.map { "<li>· \(PageText.markup($0))</li>" }.joined())</ul></section>")
    }
    for stage in grade.result?.stages ?? [] {
      guard let scenarios = scenarios[stage.id], !scenarios.isEmpty else { continue }
      body.append(
        """
        <section><h2>\(PageText.markup("\(stage.id) \(stage.title.localized)"))</h2>
        <ul>
        \(scenarios.map(Self.item).joined(separator: "\n"))
        </ul></section>
        """)
    }
    return try GradingPage.html(
      title: "\(week.week) \(week.title.localized): \(summary.localized)", setting: setting, body: body)
  }

  private static func item(_ scenario: Scenario) -> String {
    let mark =
      scenario.isPassed
      ? "<span class=\"passed\">✔ passed</span>" : "<span class=\"failed\">✘ not passed</span>"
    let words = scenario.words.map { "<span class=\"why\">\(PageText.markup($0))</span>" } ?? ""
    return "<li>\(mark) \(scenario.points)/\(scenario.maxPoints) "
      + "\(PageText.markup("\(scenario.id) \(scenario.title.localized)"))\(words)\(scenario.run.map(markup) ?? "")</li>"
  }

  private static func markup(_ run: FailingRun) -> String {
    let command = run.command.map { "Reproduce it: <code>\(PageText.markup($0))</code>" }
    let page = run.pageAddress.map { "<a href=\"\($0)\">Diagram of the run</a>" }
    let lines = [PageText.markup(run.words), command, page].compactMap { $0 }
    return "<span class=\"run\">\(lines.joined(separator: "<br>"))</span>"
  }
}
