import Foundation
import Platform
import SharedRecords

extension CourseSettings {
  /// The settings that students may see, as YAML. It is written from the values, so no comment gets out.
  public var publicText: String {
    var lines = [
      "course: \(Self.quoted(course))", "time_zone: \(Self.quoted(timeZone.identifier))",
      "free_days: \(freeDays)",
    ]
    if let topics { lines.append("topics: [\(topics.names.joined(separator: ", "))]") }
    // An earlier lab refuses this key, so its default is left out.
    lines += rules.policyLines.filter { $0 != "max_penalty: 100%" }
    if !graderVersions.isEmpty {
      lines += ["grader_versions:"] + graderVersions.map { "  \($0): \"\($1)\"" }.sorted()
    }
    if !weeks.isEmpty { lines.append("weeks:") }
    for (week, own) in weeks.sorted(by: { $0.key < $1.key }) {
      var body = own.policyLines.filter { !rules.policyLines.contains($0) }
      body += own.dueAndWeightLines
      lines += ["  \(week):"] + (body + own.stageLines(withDueDates: true)).map { "    " + $0 }
    }
    if !assignments.isEmpty { lines.append("assignments:") }
    for assignment in assignments {
      let work =
        assignment.points.map { "points: \($0)" } ?? "stages: [\(assignment.stages.joined(separator: ", "))]"
      let policy = assignment.rules.lateLines
      lines +=
        ["  \(assignment.name):"] + ([work] + assignment.rules.dueAndWeightLines + policy).map { "    " + $0 }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// The same points and due dates for `lab` 0.5.0, which refuses the key `topics`.
  package func publicTextWithoutTopics(among course: [CourseWeek]) -> String {
    guard topics != nil else { return publicText }
    let counted = graded(course).map(\.week)
    var earlier = self
    earlier.topics = nil
    for week in course where !counted.contains(week.week) {
      var dropped = rules
      for stage in week.stages { dropped.stages[stage.id] = StageRules(points: 0) }
      earlier.weeks[week.week] = week.isOptional ? nil : dropped
    }
    return earlier.publicText
  }

  /// What decides the points for the code in a week or an assignment, as YAML. Due dates and lateness are left to the platform.
  package func autograderText(for item: GradeItem) -> String {
    var lines = ["weeks:"]
    for week in item.weeks {
      let rules = rules(of: week)
      let own =
        ["bonus: \(rules.addsBonus.yesOrNo)", "feedback: \(rules.feedback.rawValue)"]
        + (rules.seedsPerScenario.map { ["seeds: \($0)"] } ?? []) + rules.stageLines(withDueDates: false)
      lines += ["  \(week):"] + (own + rules.languageLines).map { "    " + $0 }
    }
    if let stages = item.scope.stages {
      lines += ["assignments:", "  \(item.name):", "    stages: [\(stages.joined(separator: ", "))]"]
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private static func quoted(_ text: String) -> String {
    "\"" + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing("\n", with: "\\n")
      + "\""
  }
}

extension WeekRules {
  fileprivate var dueAndWeightLines: [String] {
    [
      due.map { "due: \($0.formatted(.iso8601))" },
      weight.map { "weight: \(Decimals.text(hundredths: $0.hundredths))\($0.isPercentage ? "%" : "")" },
    ].compactMap { $0 }
  }

  fileprivate var policyLines: [String] { lateLines + ["bonus: \(addsBonus.yesOrNo)"] + languageLines }

  fileprivate var languageLines: [String] {
    programmingLanguages.map { ["programming_languages: [\($0.joined(separator: ", "))]"] } ?? []
  }

  /// The keys that an assignment may have too.
  fileprivate var lateLines: [String] {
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
      "max_penalty: \(Decimals.text(hundredths: Int((maxPenaltyPercent * 100).rounded())))%",
      "teams: \(allowsTeams.yesOrNo)",
    ] + (maxFreeDays.map { ["max_free_days: \($0)"] } ?? [])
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
