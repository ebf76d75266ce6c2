import GradePolicy
import GradebookDatabase
import Platform
import Runner

extension StudentFeedback {
  /// The page as Markdown.
  public func markdown() -> String {
    var lines = [
      "# \(Self.plain(title.localized)): \(summary.localized)", "", Self.plain("\(course), \(studentWords)"),
    ]
    if let digest = grade.submission?.digest.prefix(12) {
      let line: Text =
        received.map { "Submitted \($0), digest `\(digest)`." } ?? "Submission digest `\(digest)`."
      lines += ["", line.localized]
    }
    for problem in problems {
      lines += ["", "\(problem.title.localized):", "", Self.block(problem.message.localized)]
    }
    if !grade.parts.isEmpty {
      lines += [
        "", "| \(Self.partHeadings.map(\.localized).joined(separator: " | ")) |", "| ---: | ---: | --- |",
      ]
      lines += grade.parts.map { part in
        let most = part.maxHundredths.map { Decimals.text(hundredths: $0) } ?? ""
        return
          "| \(Decimals.text(hundredths: part.hundredths)) | \(most) | \(Self.cell(Self.label(of: part).localized)) |"
      }
    }
    lines += remarks.isEmpty ? [] : [""] + remarks.map { "- \(Self.plain($0.localized))" }
    for stage in grade.stages {
      guard let scenarios = scenarios[stage.id], !scenarios.isEmpty else { continue }
      lines += ["", "## \(Self.plain(Self.heading(of: stage).localized))", ""]
      lines += scenarios.filter { !$0.isNotImplemented }.map { scenario in
        let words =
          scenario.words.map { "  \n  " + Self.plain($0.localized.replacing("\n", with: " ")) } ?? ""
        return "- \(scenario.isPassed ? "✔" : "✘") \([scenario].score) `\(scenario.id)` "
          + "\(Self.plain(scenario.title.localized))\(words)\(scenario.run.map(Self.lines) ?? "")"
      }
      let missing = scenarios.filter(\.isNotImplemented)
      guard !missing.isEmpty else { continue }
      lines.append(
        "- ✘ \(missing.score) \(Outcome.notImplemented.words.localized): "
          + missing.map { "`\($0.id)`" }.joined(separator: ", "))
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private static func lines(_ run: FailingRun) -> String {
    let lines = [
      plain(run.words.localized.replacing("\n", with: " ")),
      run.command.map { ("Reproduce it: `\($0)`" as Text).localized },
      run.pageAddress.map { "[\(("Diagram of the run" as Text).localized)](\($0))" },
    ]
    return lines.compactMap { $0.map { "  \n  " + $0 } }.joined()
  }

  /// Words of others, without what Markdown or a browser would make something of.
  static func plain(_ text: String) -> String {
    var result = ""
    for character in text {
      if "\\`*_[]<>&#|~".contains(character) { result.append("\\") }
      result.append(character)
    }
    return result
  }

  private static func cell(_ text: String) -> String { plain(text.replacing("\n", with: " ")) }

  /// Text as it is. The fence is longer than any in it.
  private static func block(_ text: String) -> String {
    var longest = 0
    var current = 0
    for character in text {
      current = character == "`" ? current + 1 : 0
      longest = max(longest, current)
    }
    let fence = String(repeating: "`", count: max(3, longest + 1))
    return "\(fence)text\n\(text)\n\(fence)"
  }
}
