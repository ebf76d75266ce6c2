import Decisions
import Foundation
import GradebookDatabase
import LabKit
import Platform
import Settings
import TestSupport

/// Plays random submissions, decisions and edits of course.yaml on a gradebook and on a model.
struct EditedTerm {
  private typealias Model = EditedTermModel
  static let students = ["ana", "bo", "cy", "dee"]
  private static let stages = ["1A", "1B", "1C", "1D", "1E", "2A", "2B"]

  let term: Term
  private(set) var model: EditedTermModel
  /// What was done, for a failure's message.
  private(set) var history: [String] = []
  /// The students who had a record when the settings last changed. Only their grades may be held.
  private(set) var affected: Set<String> = []
  private var zone = "UTC"
  private var random: RandomStream

  init(seed: UInt64) throws {
    random = RandomStream(seed: seed)
    model = Model(
      assignments: [
        Model.Assignment(id: 0, name: "hw1", stages: ["1A"], due: 10 * Model.day - 1),
        Model.Assignment(id: 1, name: "hw2", stages: ["1B", "1C"], due: 14 * Model.day - 1),
      ], points: Dictionary(uniqueKeysWithValues: Self.stages.map { ($0, 10) }))
    term = try Term(settings: "")
    try writeSettings()
  }

  mutating func step() throws {
    switch number(1...10) {
    case 1...3: try submit()
    case 4...7: try decide()
    default: try edit()
    }
  }

  private mutating func number(_ range: ClosedRange<Int>) -> Int { random.element(of: Array(range)) }

  private static func text(of minute: Int) -> String {
    TimeWords.text(Date(timeIntervalSince1970: 1_583_020_800 + Double(minute * 60)), in: .gmt)
  }

  private mutating func submit() throws {
    let student = random.element(of: Self.students)
    let assignment = random.element(of: model.assignments)
    // A student's files are at least a day apart, and none is sent before an earlier one.
    let earliest = (model.students[student]?.files.last?.minute ?? 7 * Model.day) + Model.day
    let minute = earliest + number(0...40) * 60
    let passing = Self.stages.filter { _ in number(1...4) > 1 }
    let builds = number(1...5) > 1
    let code = ((builds ? passing : [Term.broken]) + ["file\(history.count)"]).joined(separator: " ")
    history.append("\(student) sends \(assignment.name) at \(Self.text(of: minute)): \(code)")
    try term.submit(student, code, at: Self.text(of: minute), for: assignment.name)
    model.students[student, default: .init()].files.append((assignment.stages, minute, passing, builds))
  }

  private mutating func decide() throws {
    let id = random.element(of: Self.students)
    let assignment = random.element(of: model.assignments)
    let inWeek = model.assignments.filter { $0.stages.contains { $0.hasPrefix("1") } }
    let kind = number(1...7)
    let isWeek = kind <= 2 && number(1...3) == 1 && !inWeek.isEmpty
    let stages = isWeek ? inWeek.flatMap(\.stages).filter { $0.hasPrefix("1") } : assignment.stages
    let target = Model.Target(
      ids: isWeek ? inWeek.map(\.id) : [assignment.id], stages: stages, isWeek: isWeek)
    let amount = number(1...5)
    var student = model.students[id, default: .init()]
    let words: String
    let command: (Decision) throws -> [String]
    switch kind {
    case 1:
      (words, command) = ("excuse", { try $0.excuse() })
      for stage in stages { student.rulings[stage] = .excused }
    case 2:
      (words, command) = ("extend by \(amount) days", { try $0.extend(by: "\(amount) days") })
      student.extensions.append((target, .days(amount)))
      // The date that the student was told stays valid if the class's moves. For a week, that is the last deadline's.
      let last = isWeek ? inWeek.sorted { $0.due < $1.due }.last ?? assignment : assignment
      let told = Model.Target(ids: [last.id], stages: last.stages, isWeek: false)
      student.extensions.append((told, .until(last.due + amount * Model.day)))
    case 3:
      let until = assignment.due + amount * 17 * 60
      (words, command) = ("extend to \(Self.text(of: until))", { try $0.extend(by: Self.text(of: until)) })
      student.extensions.append((target, .until(until)))
    case 4:
      (words, command) = ("extend none", { try $0.extend(by: "none") })
      student.extensions.append((target, .none))
    case 5:
      (words, command) = ("set \(amount)", { try $0.set(to: 100 * amount) })
      let ruling = Model.Ruling.fraction(Double(amount) / model.maximum(of: stages), command: history.count)
      for stage in stages { student.rulings[stage] = ruling }
    case 6:
      (words, command) = ("undo", { try $0.undo(isExcuse: true) + $0.undo(isExcuse: false) })
      for stage in stages { student.rulings[stage] = nil }
    default:
      (words, command) = ("adjust \(amount - 6)", { try $0.adjust(by: 100 * (amount - 6)) })
      student.adjustments[assignment.id, default: 0] += Double(amount - 6)
    }
    history.append("\(id) \(isWeek ? "week1" : assignment.name): \(words)")
    do {
      try term.change { [reason = "step \(history.count)"] open in
        let item = try isWeek ? open.schedule.weeks[0] : open.assignment(assignment.name)
        _ = try command(Decision(about: [open.student(id)], in: item, reason: reason, open))
      }
      model.students[id] = student
    } catch is UsageError where kind == 7 && affected.contains(id) {
      history.append("  refused, because an earlier adjustment is held")
    }
  }

  private mutating func edit() throws {
    let index = number(0...model.assignments.count - 1)
    let other = number(0...model.assignments.count - 1)
    let own = model.assignments[index]
    let stage = random.element(of: own.stages)
    let rest = own.stages.filter { $0 != stage }
    let unused = Self.stages.filter { !model.assignments.flatMap(\.stages).contains($0) }
    let spare = unused.isEmpty ? [] : [random.element(of: unused)]
    let id = model.assignments.count
    let due = (8 + number(0...12)) * Model.day - 1 - id
    let name = "work\(history.count)"
    switch number(1...10) {
    case 1 where !spare.isEmpty: model.assignments.append(.init(id: id, name: name, stages: spare, due: due))
    case 2: model.assignments[index].stages += spare
    case 3 where !rest.isEmpty: model.assignments[index].stages = rest
    case 4 where !spare.isEmpty: model.assignments[index].stages = rest + spare
    case 5 where !rest.isEmpty:
      model.assignments[index].stages = rest
      model.assignments[other].stages.append(stage)
    case 6 where !rest.isEmpty:
      model.assignments[index].stages = rest
      model.assignments.append(.init(id: id, name: name, stages: [stage], due: due))
    case 7: model.assignments[index].name = name
    case 8: model.points[stage] = 5 * number(1...4)
    case 9: zone = random.element(of: ["UTC", "Asia/Seoul", "Pacific/Honolulu"])
    default: model.assignments[index].due += number(-2...2) * Model.day
    }
    affected.formUnion(model.students.keys)
    try writeSettings()
  }

  private mutating func writeSettings() throws {
    let topics = Self.stages.filter(model.assignments.flatMap(\.stages).contains)
    let weeks = Dictionary(grouping: topics) { "week\($0.prefix(1))" }.sorted { $0.key < $1.key }.map {
      week, stages in
      "\(week): {stages: {\(stages.map { "\($0): {points: \(model.points[$0, default: 0]), required: yes}" }.joined(separator: ", "))}}"
    }
    let assignments = model.assignments.map {
      "\($0.name): {stages: [\($0.stages.joined(separator: ", "))], due: \(Self.text(of: $0.due))}"
    }
    let settings = """
      time_zone: \(zone)
      percent_a_day: 10
      topics: [\(topics.joined(separator: ", "))]
      weeks: {\(weeks.joined(separator: ", "))}
      assignments: {\(assignments.joined(separator: ", "))}
      """
    history.append(settings.replacing(", required: yes", with: ""))
    try term.write(settings, to: "course.yaml")
    // As any command does, this shows lab the edit.
    try term.change { _ in }
  }
}
