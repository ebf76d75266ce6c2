import Foundation
import Records

extension CourseSettings {
  /// The settings that students may see, as YAML. It is written from the values, so no comment gets out.
  public var publicText: String {
    var lines = [
      "course: \(Self.quoted(course))", "time_zone: \(Self.quoted(timeZone.identifier))",
      "free_days: \(freeDays)",
    ]
    lines += rules.policyLines
    if !weeks.isEmpty { lines.append("weeks:") }
    for (week, own) in weeks.sorted(by: { $0.key < $1.key }) {
      var body = own.policyLines.filter { !rules.policyLines.contains($0) }
      if let due = own.due { body.append("due: \(due.formatted(.iso8601))") }
      if let weight = own.weight {
        body.append(
          "weight: \(Decimals.text(hundredths: weight.hundredths))\(weight.isPercentage ? "%" : "")")
      }
      lines += ["  \(week):"] + (body + own.stageLines(withDueDates: true)).map { "    " + $0 }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// What decides the points for the code in one week, as YAML. Due dates and lateness are left to the platform.
  package func autograderText(for week: String) -> String {
    let rules = rules(of: week)
    let lines =
      ["bonus: \(rules.addsBonus.yesOrNo)", "feedback: \(rules.feedback.rawValue)"]
      + (rules.seedsPerScenario.map { ["seeds: \($0)"] } ?? []) + ["weeks:", "  \(week):"]
      + rules.stageLines(withDueDates: false).map { "    " + $0 }
    return lines.joined(separator: "\n") + "\n"
  }

  private static func quoted(_ text: String) -> String {
    "\"" + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing("\n", with: "\\n")
      + "\""
  }
}

extension WeekRules {
  fileprivate var policyLines: [String] {
    func duration(_ seconds: Int) -> String {
      let parts = [(seconds / 86_400, "d"), (seconds / 60 % 1_440, "min"), (seconds % 60, "s")].filter {
        $0.0 > 0
      }
      return parts.isEmpty ? "0" : parts.map { "\($0) \($1)" }.joined(separator: " ")
    }
    return [
      "grace: \(duration(graceSeconds))",
      "percent_a_day: \(Decimals.text(hundredths: Int((percentADay * 100).rounded())))%",
      "hard_stop: \(hardStopSeconds.map(duration) ?? "never")", "counts: \(counts.rawValue)",
      "bonus: \(addsBonus.yesOrNo)", "teams: \(allowsTeams.yesOrNo)",
    ]
  }

  fileprivate func stageLines(withDueDates: Bool) -> [String] {
    let lines = stages.sorted { $0.key < $1.key }.flatMap { id, stage in
      let values = [
        stage.points.map { "points: \($0)" }, stage.isRequired.map { "required: \($0.yesOrNo)" },
        stage.due.flatMap { withDueDates ? "due: \($0.formatted(.iso8601))" : nil },
      ]
      return ["  \(id):"] + values.compactMap { $0.map { "    " + $0 } }
    }
    return lines.isEmpty ? [] : ["stages:"] + lines
  }
}

extension Bool {
  fileprivate var yesOrNo: String { self ? "yes" : "no" }
}
