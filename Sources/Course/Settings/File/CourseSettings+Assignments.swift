import Foundation
import Yams

/// Reads the section `assignments`.
extension CourseSettings {
  typealias WeekStages = [(week: String, stages: [String])]

  mutating func readAssignments(
    _ section: SettingsReader.Entry, stages: WeekStages, exercises: [String], _ reader: SettingsReader
  )
    throws(SettingsError)
  {
    var lines: [Int?] = []
    for (name, line, node) in try reader.pairs(of: section.value, line: section.line) {
      let entries = try reader.entries(of: node, line: line, among: Key.ofAssignment)
      let (list, points) = (entries.first { $0.key == .stages }, entries.first { $0.key == .points })
      guard (list == nil) != (points == nil) else {
        throw reader.error(
          points?.line ?? line,
          "\(name) needs either \"stages:\" with the stages that are due, or \"points:\" for work that you mark yourself"
        )
      }
      var assignment = AssignmentRules(name: name, rules: rules)
      if let points { assignment.points = try reader.number(points, in: 1...10_000) }
      if let list { try add(list, to: &assignment, among: stages, reader) }
      lines.append(line)
      for entry in entries {
        try reader.read(entry, into: &assignment.rules)
        if entry.key == .title { warnings += reader.commentWarning(entry) }
        guard entry.key == .weight else { continue }
        if list != nil, let week = weeks.filter({ $0.value.weight != nil }).keys.min() {
          throw reader.error(
            entry.line,
            "\(name) has a weight, and so has \(week). Give weights either to assignments or to weeks, not to both"
          )
        }
        try checkKind(of: assignment.rules.weight, at: entry, reader)
      }
      assignments.append(assignment)
    }
    // An exercise that a later lab adds must not take the name of an existing assignment.
    let used = stages.filter { !exercises.contains($0.week) || weeks[$0.week] != nil }
    for (index, line) in lines.enumerated() {
      try checkName(ofAssignment: index, at: line, among: used, reader)
    }
  }

  /// Adds the stages, and takes over the late policy of their week if they are from only one.
  private mutating func add(
    _ list: SettingsReader.Entry, to assignment: inout AssignmentRules, among known: WeekStages,
    _ reader: SettingsReader
  ) throws(SettingsError) {
    let all = known.flatMap(\.stages)
    let items = list.value.sequence.map(Array.init) ?? [list.value]
    let words = items.flatMap { ($0.scalar?.string ?? "").split { $0 == "," || $0.isWhitespace } }
    guard !words.isEmpty else {
      throw reader.error(
        list.line, "write the stages like this: stages: [\(all.prefix(2).joined(separator: ", "))]")
    }
    var named: Set<String> = []
    for word in words.map(String.init) {
      let found =
        known.first { $0.week == word.lowercased() }?.stages
        ?? all.filter { $0.lowercased() == word.lowercased() }
      if found.isEmpty, reader.skipsUnknownWork {
        skippedNames.append(word)
        incompleteAssignments.insert(assignment.name)
        continue
      }
      guard !found.isEmpty else {
        throw reader.error(
          list.line, "there is no stage \"\(word)\". Available: \(all.joined(separator: ", "))")
      }
      named.formUnion(try listed(found, named: word, in: assignment.name, at: list.line, reader))
    }
    assignment.stages = all.filter(named.contains)
    for other in assignments {
      guard let shared = other.stages.first(where: named.contains) else { continue }
      throw reader.error(list.line, "\(shared) is in \(other.name) already. A stage is due only once")
    }
    let own = known.filter { $0.stages.contains(where: named.contains) }.map(\.week)
    for week in own {
      // This also makes an optional week part of the course.
      weeks[week] = rules(of: week)
      guard let dated = assignment.stages.first(where: { weeks[week]?.stages[$0]?.due != nil }) else {
        continue
      }
      throw reader.error(
        list.line,
        "\(dated) is in \(assignment.name), so it cannot have a due date of its own. Remove that from \(week)"
      )
    }
    if own.count == 1 { assignment.rules.takePolicy(from: rules(of: own[0])) }
    assignment.rules.due = own.compactMap { rules(of: $0).due }.max()
  }

  /// A name becomes part of file names and commands, and must not mean something else there.
  private func checkName(
    ofAssignment index: Int, at line: Int?, among known: WeekStages, _ reader: SettingsReader
  ) throws(SettingsError) {
    let assignment = assignments[index]
    let name = assignment.name
    guard name.wholeMatch(of: /[\p{L}\p{N}][\p{L}\p{N}_-]{0,39}/) != nil else {
      throw reader.error(
        line,
        "\"\(name)\" cannot name an assignment. Use up to 40 letters, digits, - and _, such as hw1, and put the full name under \"title:\""
      )
    }
    let taken =
      ["total"] + assignments[..<index].map(\.name)
      + known.flatMap { week, stages in
        [week] + stages.filter { !assignment.stages.contains($0) }.flatMap { [$0, "\(week)-\($0)"] }
      }
    guard let other = taken.first(where: { $0.lowercased() == name.lowercased() }) else { return }
    throw reader.error(line, "the name \(other) is in use. Choose another one for this assignment")
  }
}

extension WeekRules {
  fileprivate mutating func takePolicy(from week: WeekRules) {
    (graceSeconds, percentADay, maxPenaltyPercent) = (
      week.graceSeconds, week.percentADay, week.maxPenaltyPercent
    )
    (hardStopSeconds, counts, allowsTeams) = (week.hardStopSeconds, week.counts, week.allowsTeams)
    maxFreeDays = week.maxFreeDays
  }
}
