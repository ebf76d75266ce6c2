import Foundation
import Platform
import SharedRecords
import Yams

/// The keys of a YAML mapping with their values, in order.
private typealias Entries = [(key: String, value: Node)]

extension CourseSettings {
  /// The settings that students may see, as YAML. It is written from the values, so no comment gets out.
  public var publicText: String {
    get throws {
      var entries: Entries = [
        ("course", .quoted(course)), ("time_zone", .quoted(timeZone.identifier)),
        ("free_days", .plain("\(freeDays)")),
      ]
      if let topics { entries.append(("topics", .list(topics.names))) }
      let policy = rules.policyEntries
      entries += policy
      let versions: Entries = graderVersions.sorted { $0.key < $1.key }.map { ($0, .quoted("\($1)")) }
      let ownRules: Entries = weeks.sorted { $0.key < $1.key }.map { week, own in
        let changes = own.policyEntries.filter { entry in !policy.contains { $0 == entry } }
        return (week, .block(changes + own.dueAndWeightEntries + own.stageEntries(withDueDates: true)))
      }
      let work: Entries = assignments.map { assignment in
        let content: Entries =
          assignment.points.map { [("points", .plain("\($0)"))] } ?? [("stages", .list(assignment.stages))]
        return (
          assignment.name,
          .block(content + assignment.rules.dueAndWeightEntries + assignment.rules.lateEntries)
        )
      }
      entries +=
        section("grader_versions", versions) + section("weeks", ownRules) + section("assignments", work)
      return try text(of: entries)
    }
  }

  /// What decides the points for the code in a week or an assignment, as YAML. Due dates and lateness are left to the platform.
  package func autograderText(for item: GradeItem) throws -> String {
    let weeks: Entries = item.weeks.map { week in
      let rules = rules(of: week)
      var own: Entries = [
        ("bonus", .yesOrNo(rules.addsBonus)), ("feedback", .plain(rules.feedback.rawValue)),
      ]
      if let seeds = rules.seedsPerScenario { own.append(("seeds", .plain("\(seeds)"))) }
      return (week, .block(own + rules.stageEntries(withDueDates: false) + rules.languageEntries))
    }
    let work: Entries = item.scope.stages.map { [(item.name, .block([("stages", .list($0))]))] } ?? []
    return try text(of: section("weeks", weeks) + section("assignments", work))
  }

  private func text(of entries: Entries) throws -> String {
    try serialize(node: .block(entries), width: -1, allowUnicode: true)
  }
}

extension WeekRules {
  fileprivate var dueAndWeightEntries: Entries {
    var entries: Entries = due.map { [("due", .date($0))] } ?? []
    if let weight {
      entries.append(
        ("weight", .plain(Decimals.text(hundredths: weight.hundredths) + (weight.isPercentage ? "%" : ""))))
    }
    return entries
  }

  fileprivate var policyEntries: Entries { lateEntries + [("bonus", .yesOrNo(addsBonus))] + languageEntries }

  fileprivate var languageEntries: Entries {
    programmingLanguages.map { [("programming_languages", .list($0))] } ?? []
  }

  /// The keys that an assignment may have too.
  fileprivate var lateEntries: Entries {
    var entries: Entries = [
      ("grace", .duration(graceSeconds)), ("percent_a_day", .percentage(percentADay)),
      ("hard_stop", hardStopSeconds.map(Node.duration) ?? .plain("never")),
      ("counts", .plain(counts.rawValue)),
      ("max_penalty", .percentage(maxPenaltyPercent)), ("teams", .yesOrNo(allowsTeams)),
    ]
    if let maxFreeDays { entries.append(("max_free_days", .plain("\(maxFreeDays)"))) }
    return entries
  }

  fileprivate func stageEntries(withDueDates: Bool) -> Entries {
    let own: Entries = stages.sorted { $0.key < $1.key }.map { id, stage in
      var entries: Entries = stage.points.map { [("points", .plain("\($0)"))] } ?? []
      if let isRequired = stage.isRequired { entries.append(("required", .yesOrNo(isRequired))) }
      if let due = stage.due, withDueDates { entries.append(("due", .date(due))) }
      return (id, .block(entries))
    }
    return section("stages", own)
  }
}

/// A key with its entries below it, or nothing if there are none.
private func section(_ key: String, _ entries: Entries) -> Entries {
  entries.isEmpty ? [] : [(key, .block(entries))]
}

extension Node {
  fileprivate static func plain(_ text: String) -> Node { Node(text, .implicit, .plain) }
  fileprivate static func quoted(_ text: String) -> Node { Node(text, .implicit, .doubleQuoted) }
  fileprivate static func list(_ names: [String]) -> Node { Node(names.map(plain), .implicit, .flow) }
  fileprivate static func yesOrNo(_ isSet: Bool) -> Node { plain(isSet ? "yes" : "no") }
  fileprivate static func date(_ date: Date) -> Node { plain(date.formatted(.iso8601)) }

  fileprivate static func block(_ entries: Entries) -> Node {
    entries.isEmpty ? plain("") : Node(entries.map { (plain($0.key), $0.value) }, .implicit, .block)
  }

  fileprivate static func percentage(_ percent: Double) -> Node {
    plain(Decimals.text(hundredths: Int((percent * 100).rounded())) + "%")
  }

  fileprivate static func duration(_ seconds: Int) -> Node {
    let parts = [(seconds / 86_400, "d"), (seconds / 60 % 1_440, "min"), (seconds % 60, "s")].filter {
      $0.0 > 0
    }
    return plain(parts.isEmpty ? "0" : parts.map { "\($0) \($1)" }.joined(separator: " "))
  }
}
