import Curriculum
import Decisions
import Foundation
import GradebookDatabase
import LabKit
import Weeks

/// Draws the events of a term, and applies each to a gradebook and to the model.
package struct RandomTerm {
  /// A file that a command grades.
  package struct HandIn {
    package let folder: String
    package let sender: String
    package let work: String
    package let time: String
  }

  /// `LAB_TERMS` plays more.
  package static let count: UInt64 =
    ProcessInfo.processInfo.environment["LAB_TERMS"].flatMap(UInt64.init) ?? 3

  /// A command that can be run again. It returns what it printed about changed grades.
  package struct Command {
    package let description: String
    package var isExtension = false
    package var handIn: HandIn?
    package let run: () throws -> String
  }

  var model: TermModel
  package private(set) var ids = ["s-ana", "s-bo", "s-cy", "s-dee", "s-eve"]
  package let term: Term
  var random: RandomStream
  private(set) var serial = 0
  /// The rosters that were added without an assignment, and the tables of marks.
  var rosters: [Command] = []
  var markTables: [[Int: TermModel.Value]] = []
  private let isNamed: Bool
  /// Whether the assignments have weights.
  private let isWeighted: Bool
  private let isChronological: Bool

  /// The assignments in the model's order.
  package var names: [String] { model.assignments.map(\.name) + ["report"] }

  var total: TermModel.Total {
    .init(
      groups: isNamed ? [[0], [1], [2], [3]] : [[0, 2], [1], [3]], weights: isWeighted ? [3, 1, 2, 4] : nil,
      untouched: [Suites.week3.maxPoints, Suites.week4.maxPoints])
  }

  /// - Parameter isChronological: Whether files arrive in the order of their times, as uploads to a server do.
  package init(seed: UInt64, isChronological: Bool = false) throws {
    self.isChronological = isChronological
    random = RandomStream(seed: seed)
    isNamed = !seed.isMultiple(of: 3)
    isWeighted = seed % 3 == 2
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

  mutating func pick<Element>(_ elements: [Element]) -> Element { random.element(of: elements) }

  package mutating func next() throws -> Command {
    serial += 1
    let (student, index) = (random.next(in: 0...4), random.next(in: 0...2))
    switch random.next(in: 0...29) {
    case 0...6: return try upload(by: student, for: index)
    case 7, 20, 21:
      return try model.uploads.isEmpty ? next() : gradingAgain(pick(Array(model.uploads.indices)))
    case 8, 9, 22: return newRoster(for: pick([nil, nil, index, TermModel.report]))
    case 23: return try rosters.isEmpty ? next() : pick(rosters)
    case 24...26: return try markTable()
    case 27:
      model.unmark(student)
      return decision("unmark", [student], TermModel.report) { try $0.unmark() }
    case 10, 11: return newSettings()
    case 12...14: return moreTime(for: pick([0, 0, 1]) == 1 ? Array(0...4) : [student], in: index)
    case 15: return accommodation(for: student)
    case 16:
      let (points, reason) = (pick([-3_000, -250, 500]), "reason \(serial)")
      model.adjustments[[student, index], default: []].append(points)
      return decision("adjust \(points)", [student], index, reason: reason) { try $0.adjust(by: points) }
    case 17, 28, 29:
      let index = pick([index, index, TermModel.report])
      let value = pick([nil, TermModel.Value.excused, .points(0), .points(777)])
      let undoesExcuse = pick([false, true])
      if value != nil || (model.fixed[[student, index]] == .excused) == undoesExcuse {
        model.fixed[[student, index]] = value
        if index == TermModel.report { model.marks.excusedByTable.remove(student) }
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
    let (ids, name) = (students.map { self.ids[$0] }, names[index])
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
    let day = isChronological ? min(2 + serial / 4, 25) : assignment.due + random.next(in: -3...5)
    let passing = ["1A", "1B", "1C", "2A"].filter { _ in random.chance(partsPerMillion: 700_000) }
    var upload = TermModel.Upload(
      serial: serial, day: day, sender: student, owners: [], assignment: isForWeek ? nil : index,
      weeks: weeks, passing: Set(passing))
    guard let team = model.teams.team(of: student, in: model.assignments(of: upload)) else {
      return try next()
    }
    upload.owners = team
    model.uploads.append(upload)
    model.teams.settled.formUnion(model.assignments(of: upload))
    try term.upload(
      "in\(serial)/\(ids[student]).tar.gz", "\(serial) " + passing.joined(separator: " "), weeks: weeks)
    return grading(upload, on: day)
  }

  /// Grades every folder again, which applies all corrected teams.
  package mutating func gradeEverythingAgain() throws {
    for number in model.uploads.indices { _ = try gradingAgain(number).run() }
  }

  /// Grades a folder again. If it has the team's last upload, the platform may now give it a later time.
  private mutating func gradingAgain(_ number: Int) -> Command {
    let upload = model.uploads[number]
    let team = model.teams.team(of: upload.sender, in: model.assignments(of: upload)) ?? upload.owners
    model.uploads[number].owners = team
    let isLast = model.uploads.allSatisfy {
      $0.owners.isDisjoint(with: team) || ($0.day, $0.serial) <= (upload.day, upload.serial)
    }
    return grading(
      model.uploads[number], on: upload.day + (isLast && team == upload.owners ? pick([0, 4]) : 0))
  }

  private func grading(_ upload: TermModel.Upload, on day: Int) -> Command {
    let name = upload.assignment.map { names[$0] } ?? upload.weeks[0]
    let time = "\(Self.date(day)) \(12 + upload.serial / 60):\(upload.serial % 60 / 10)\(upload.serial % 10)"
    return Command(
      description:
        "grade in\(upload.serial) \(upload.owners.sorted()) \(name) \(time) \(upload.passing.sorted())",
      handIn: HandIn(folder: "in\(upload.serial)", sender: ids[upload.sender], work: name, time: time)
    ) { [term] in
      try term.grade("in\(upload.serial)", for: name, received: time)
    }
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
    func weight(_ index: Int) -> String { total.weights.map { ", weight: \($0[index])" } ?? "" }
    lines.append("assignments:")
    for (index, own) in model.assignments.enumerated() where isNamed {
      lines.append(
        "  \(own.name): {stages: \(own.stages.values.flatMap(\.keys)), due: \(Self.date(own.due))\(weight(index))}"
      )
    }
    lines.append("  report: {points: \(TermModel.reportPoints)\(weight(TermModel.report))}")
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
    model.chosen[[student, index]] = upload.serial
    let gradebook = try term.open().gradebook
    let number = try gradebook.submissions(week: weeks[0], student: ids[student]).first {
      try gradebook.files(of: $0.digest).values.contains { $0.starts(with: "// \(upload.serial) ".utf8) }
    }?.id
    return decision("choose \(upload.serial)", [student], index) { try $0.choose("\(number ?? -1)") }
  }
}
