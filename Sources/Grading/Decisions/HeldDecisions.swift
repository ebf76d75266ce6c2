import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Settings

/// The decisions that hold grades in an assignment, each with what has changed and the commands that settle it.
struct HeldDecisions {
  private let item: GradeItem
  private let grades: ClassGrades
  private let option: String
  /// Each decision with its students. One command may have made it for many.
  private var groups: [(decision: UnclearDecision, students: [String])] = []

  /// - Parameter option: What commands need to find the gradebook, after a space.
  init(in assignment: GradeItem, of grades: ClassGrades, option: String) {
    item = assignment
    self.grades = grades
    self.option = option
    var places: [UnclearDecision: Int] = [:]
    for row in grades.rows {
      for decision in row.pieces(of: assignment).flatMap(\.unclearDecisions) {
        let place = places[decision] ?? groups.count
        places[decision] = place
        if place == groups.count { groups.append((decision, [])) }
        if groups[place].students.last != row.student.id { groups[place].students.append(row.student.id) }
      }
    }
  }

  var count: Int { groups.count }

  var lines: [String] {
    groups.flatMap { decision, students in
      let basis = decision.work.basis
      let former = basis.timeZone ?? grades.settings.timeZone
      let zones = former == grades.settings.timeZone ? nil : (then: former, now: grades.settings.timeZone)
      let (keep, end) = commands(for: decision, about: subject(of: students))
      return [
        "",
        "  \(students.abbreviated(to: 20)): \(description(of: decision, in: former)) (\(decision.reason))",
        "    then:  " + work(decision.work.scope.name, basis.stages, basis.maxPoints, zones?.then),
        "    now:   " + work(item.name, item.stages, item.maxPoints, zones?.now),
        "    it applies:   lab gradebook \(keep)\(option) --reason \"…\"",
        "    it does not:  lab gradebook \(end)\(option) --reason \"…\"",
      ]
    }
  }

  private func subject(of students: [String]) -> String {
    if students.count == 1 { return students[0].asShellWord }
    return students.count == grades.rows.count ? "all" : "STUDENT"
  }

  private func work(_ name: String, _ stages: [String], _ maxPoints: Int, _ zone: TimeZone?) -> String {
    [([name] + stages).joined(separator: " "), maxPoints.counted("point"), zone?.identifier].compactMap(
      \.self
    )
    .joined(separator: ", ")
  }

  private func description(of decision: UnclearDecision, in zone: TimeZone) -> String {
    switch decision.content {
    case .moreTime(let seconds): "an extension of \(TimeWords.duration(seconds: seconds).english)"
    case .newDue(let date): "an extension to \(TimeWords.text(date, in: zone))"
    case .excuse: "an excuse"
    case .grade(let hundredths): "a grade set to \(Decimals.text(hundredths: hundredths))"
    case .adjustment(let hundredths): "an adjustment of \(Decimals.text(hundredths: hundredths))"
    }
  }

  private func commands(for decision: UnclearDecision, about student: String) -> (keep: String, end: String) {
    let target = "\(student) \(item.name)"
    switch decision.content {
    case .moreTime(let seconds):
      let units = [
        (seconds / 86_400, "d"), (seconds / 3_600 % 24, "h"), (seconds / 60 % 60, "min"), (seconds % 60, "s"),
      ]
      let duration = units.filter { $0.0 > 0 }.map { "\($0)\($1)" }.joined()
      return ("extend \(target) \(duration)", "extend \(target) none")
    case .newDue(let date):
      let typed = TimeWords.text(date, in: decision.work.basis.timeZone ?? grades.settings.timeZone)
      return ("extend \(target) \"\(typed)\"", "extend \(target) none")
    case .excuse: return ("excuse \(target)", "excuse \(target) --undo")
    case .grade: return ("set \(target) POINTS", "set \(target) --undo")
    case .adjustment: return ("adjust \(target) POINTS --replace", "adjust \(target) 0 --replace")
    }
  }
}
