import Foundation
import Grades
import LabKit
import Records
import Registrar
import TestSupport
import Weeks

/// Draws the events of a term, and applies each to a gradebook and to the model.
struct RandomTerm {
  /// A command that can be run again. It returns what it printed about changed grades.
  struct Command {
    let description: String
    var isExtension = false
    let run: () throws -> String
  }

  private(set) var model: TermModel
  private(set) var ids = ["s-ana", "s-bo", "s-cy", "s-dee", "s-eve"]
  let term: Term
  private var random: RandomStream
  private var teams = ["", "", "", "", ""]
  private var serial = 0
  private var gradings: [Command] = []
  private let isNamed: Bool

  init(seed: UInt64) throws {
    random = RandomStream(seed: seed)
    isNamed = seed.isMultiple(of: 2)
    model = TermModel(
      assignments: isNamed
        ? [
          .init(name: "hw1", stages: ["week1": ["1A": 20], "week2": ["2A": 40]], due: 5),
          .init(name: "hw2", stages: ["week1": ["1B": 30]], due: 10),
          .init(name: "hw3", stages: ["week1": ["1C": 10]], due: 15),
        ]
        : [
          .init(name: "week1-1A", stages: ["week1": ["1A": 20]], due: 5),
          .init(name: "week2", stages: ["week2": ["2A": 40]], due: 10),
          .init(name: "week1-1B", stages: ["week1": ["1B": 30, "1C": 10]], due: 15),
        ])
    term = try Term(settings: "", roster: "id,name\n" + ids.map { "\($0),Name \($0)\n" }.joined())
    _ = try newSettings().run()
  }

  private static func date(_ day: Int) -> String { "2020-03-\(day)" }

  private mutating func pick<Element>(_ elements: [Element]) -> Element { random.element(of: elements) }

  mutating func next() throws -> Command {
    serial += 1
    let (student, index) = (random.next(in: 0...4), random.next(in: 0...2))
    switch random.next(in: 0...19) {
    case 0...6: return try upload(by: student, for: index)
    case 7: return try gradings.isEmpty ? next() : pick(gradings)
    case 8, 9: return newRoster()
    case 10, 11: return newSettings()
    case 12...14: return moreTime(for: pick([0, 0, 1]) == 1 ? Array(0...4) : [student], in: index)
    case 15: return accommodation(for: student)
    case 16:
      let (points, reason) = (pick([-3_000, -250, 500]), "reason \(serial)")
      model.adjustments[[student, index], default: []].append(points)
      return decision("adjust \(points)", [student], index, reason: reason) { try $0.adjust(by: points) }
    case 17:
      let value = pick([nil, TermModel.Value.excused, .points(0), .points(777)])
      let undoesExcuse = pick([false, true])
      if value != nil || (model.fixed[[student, index]] == .excused) == undoesExcuse {
        model.fixed[[student, index]] = value
      }
      return decision("fix \(String(describing: value))", [student], index) {
        if case .points(let points) = value {
          try $0.set(to: points)
        } else if value == nil {
          try $0.undo(isExcuse: undoesExcuse)
        } else {
          try $0.excuse()
        }
      }
    case 18: return try choice(for: student, in: index)
    default:
      let old = ids[student]
      guard old.hasPrefix("s-") else { return try next() }
      ids[student] = "new" + old.dropFirst()
      return Command(description: "rename \(old)") { [term, new = ids[student]] in
        try term.change { _ = try $0.changeID(of: old, to: new, reason: "typo") }
      }
    }
  }

  private func decision(
    _ description: String, _ students: [Int], _ index: Int, reason: String = "x",
    _ body: @escaping (Decision) throws -> [String]
  ) -> Command {
    let (ids, name) = (students.map { self.ids[$0] }, model.assignments[index].name)
    return Command(description: "\(description) \(ids) \(name)") { [term] in
      try term.change {
        _ = try body(Decision(about: ids.map($0.student), in: $0.assignment(name), reason: reason, $0))
      }
    }
  }

  private mutating func upload(by student: Int, for index: Int) throws -> Command {
    let assignment = model.assignments[index]
    let isForWeek = pick([true, false, false]) || assignment.name == "week2"
    let weeks = isForWeek ? [pick(assignment.stages.keys.sorted())] : assignment.stages.keys.sorted()
    let day = assignment.due + random.next(in: -3...5)
    let passing = ["1A", "1B", "1C", "2A"].filter { _ in random.chance(partsPerMillion: 700_000) }
    let hasTeam = ["red", "blue"].contains(teams[student])
    let owners = hasTeam ? teams.indices.filter { teams[$0] == teams[student] } : [student]
    model.uploads.append(
      .init(
        serial: serial, day: day, owners: Set(owners), assignment: isForWeek ? nil : index, weeks: weeks,
        passing: Set(passing)))
    let (folder, name, time) = (
      "in\(serial)", isForWeek ? weeks[0] : assignment.name, "\(Self.date(day)) 12:\(serial + 9)"
    )
    try term.upload(
      "\(folder)/\(ids[student]).tar.gz", "\(serial) " + passing.joined(separator: " "), weeks: weeks)
    let command = Command(description: "grade \(owners) \(name) \(time) \(passing)") { [term] in
      try term.grade(folder, for: name, received: time)
    }
    gradings.append(command)
    return command
  }

  private mutating func newRoster() -> Command {
    teams = teams.map { _ in pick(["red", "red", "blue", "", "N/A", "N/A"]) }
    let text = "id,team\n" + zip(ids, teams).map { "\($0),\($1)\n" }.joined()
    return Command(description: "roster \(teams)") { [term] in try term.enrol(text) }
  }

  private mutating func newSettings() -> Command {
    (model.percent, model.cap, model.freeDays) = (pick([0, 10, 10, 25]), pick([100, 30]), pick([0, 0, 3]))
    (model.countsBest, model.hardStop) = (pick([false, false, true]), pick([nil, 0, 2]))
    for index in 0...2 { model.assignments[index].due = 5 * (index + 1) + random.next(in: 0...1) }
    var lines = [
      "time_zone: UTC", "teams: yes", "percent_a_day: \(model.percent)", "max_penalty: \(model.cap)",
      "free_days: \(model.freeDays)",
      "counts: \(model.countsBest ? "best" : "latest")",
      "hard_stop: \(model.hardStop.map { "\($0) days" } ?? "never")", "weeks:",
    ]
    for suite in [Suites.week1, Suites.week2] {
      lines += ["  \(suite.week):", "    stages:"]
      for stage in suite.stages.map(\.id) {
        let owner = model.assignments.first { $0.stages[suite.week]?[stage] != nil }
        let due = owner.flatMap { isNamed ? nil : ", due: " + Self.date($0.due) } ?? ""
        lines.append("      \(stage): {points: \(owner?.stages[suite.week]?[stage] ?? 0)\(due)}")
      }
    }
    if isNamed {
      lines +=
        ["assignments:"]
        + model.assignments.map {
          "  \($0.name): {stages: \($0.stages.values.flatMap(\.keys)), due: \(Self.date($0.due))}"
        }
    }
    return Command(description: "settings \(lines[2...6]) \(model.assignments.map(\.due))") { [term] in
      try term.write(lines.joined(separator: "\n"), to: "course.yaml")
      return try term.change { _ in }
    }
  }

  private mutating func moreTime(for students: [Int], in index: Int) -> Command {
    let (days, kind) = (random.next(in: 1...4), random.next(in: 0...6))
    guard kind > 0 else {
      model.moreTime.removeAll { students.contains($0.student) && $0.assignment == index }
      return decision("extend none", students, index) { try $0.extend(by: "none") }
    }
    let (until, duration) = (model.assignments[index].due + days, kind > 3 ? days : 0)
    for student in students
    where !model.moreTime.contains(where: {
      ($0.student, $0.assignment, $0.days, $0.until) == (student, index, duration, until)
    }) {
      model.moreTime.append(
        .init(student: student, assignment: index, days: duration, until: until, serial: serial))
    }
    let text = duration > 0 ? "\(days) days" : Self.date(until)
    var command = decision("extend \(text)", students, index) { try $0.extend(by: text) }
    command.isExtension = true
    return command
  }

  private mutating func accommodation(for student: Int) -> Command {
    let days = random.next(in: 0...3)
    let standing =
      model.moreTime.filter { $0.student == student && $0.assignment == nil }.map(\.days).max() ?? 0
    if days == 0 { model.moreTime.removeAll { $0.student == student && $0.assignment == nil } }
    if days > standing {
      model.moreTime.append(.init(student: student, assignment: nil, days: days, until: 0, serial: serial))
    }
    return Command(description: "accommodate \(student) \(days)", isExtension: days > 0) {
      [term, id = ids[student]] in
      try term.change {
        _ = try $0.accommodate([$0.student(id)], by: days == 0 ? "none" : "\(days) days", reason: "x")
      }
    }
  }

  private mutating func choice(for student: Int, in index: Int) throws -> Command {
    let weeks = model.assignments[index].stages.keys.sorted()
    let own = model.submissions(for: index, in: weeks[0]).filter {
      $0.owners.contains(student) && $0.weeks == weeks
    }
    guard let upload = own.first else { return try next() }
    model.chosen[[student, index]] = upload
    let gradebook = try term.open().gradebook
    let number = try gradebook.submissions(week: weeks[0], student: ids[student]).first {
      try gradebook.files(of: $0.digest).values.contains { $0.starts(with: "// \(upload.serial) ".utf8) }
    }?.id
    return decision("choose \(upload.serial)", [student], index) { try $0.choose("\(number ?? -1)") }
  }
}
