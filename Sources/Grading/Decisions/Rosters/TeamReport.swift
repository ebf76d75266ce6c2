import Foundation
import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings

/// Tells the instructor which teams a roster changed, and in which assignments.
struct TeamReport {
  let file: RosterFile
  /// What commands need to find the gradebook.
  let option: String
  /// The class with the roster added.
  let students: [Student]
  /// The teams before that.
  let former: ClassTeams

  private var command: String { "lab gradebook roster \(file.path.asShellWord)\(option)" }

  /// For a roster that named no assignment.
  func lines(since before: [Student], schedule: Schedule, now: ClassTeams) -> [String] {
    let listed = file.roster.teams(among: students)
    var lines = moves(from: before, to: students)
    let used = schedule.assignmentsWithPoints.filter { $0.rules.allowsTeams || $0.kind == .marked }
    let old = Dictionary(before.map { ($0.id, $0.team) }) { $1 }
    if students.contains(where: { $0.team != old[$0.id] ?? "" }) {
      let following = used.filter { now.followsRoster($0) || hasChanged($0, now: now) }
      let kept = used.filter { !following.contains($0) }.map(\.name)
      if !following.isEmpty {
        lines.append("the new teams apply to \(following.map(\.name).abbreviated(to: 20))")
      }
      let due = following.filter { $0.rules.due ?? .distantFuture < Date() }.map(\.name)
      if let first = due.first, !moves(from: before, to: students).isEmpty {
        lines.append(
          "that includes work that is already due: \(due.abbreviated(to: 20)). If it had the earlier teams, name them before "
            + "you grade it: lab gradebook roster EARLIER-TABLE\(option) --assignment \(first)")
      }
      if let last = kept.last {
        lines.append(
          "they do not apply to \(kept.abbreviated(to: 20)), which had a submission, a mark or named teams already. "
            + "If those teams were wrong: \(command) --assignment \(last)")
      }
    }
    let outdated = students.filter { listed[$0.id] ?? $0.team != $0.team }.map(\.id)
    if !outdated.isEmpty {
      lines.append(
        "it has earlier teams for \(outdated.abbreviated(to: 20)), which do not replace the newer ones. "
          + "To go back to them: \(command) --update-teams")
    }
    return lines.map { "\(file.path): \($0)" }
  }

  /// For a roster with the teams of some assignments.
  func lines(forNamed assignments: [GradeItem], now: ClassTeams) -> [String] {
    assignments.flatMap { item -> [String] in
      var lines = ["the teams apply to \(item.name)"]
      lines += moves(from: former.students(students, in: item), to: now.students(students, in: item))
      if item.kind != .marked, !item.rules.allowsTeams {
        lines.append("\(item.name) does not allow teams yet. Set \"teams: yes\" in \(SettingsFile.name)")
      } else if !former.followsRoster(item), hasChanged(item, now: now) {
        lines.append(
          item.kind == .marked
            ? "marks that were imported stay with their students. To give them to these teams, import the table again"
            : "files that were graded keep their teams until you repeat lab grade for \(item.name)")
      }
      return lines.map { "\(file.path): \($0)" }
    }
  }

  private func hasChanged(_ item: GradeItem, now: ClassTeams) -> Bool {
    former.students(students, in: item) != now.students(students, in: item)
  }

  private func moves(from before: [Student], to after: [Student]) -> [String] {
    let old = Dictionary(before.map { ($0.id, $0.team) }) { $1 }
    let moved = after.compactMap { student -> String? in
      guard let team = old[student.id], !team.isEmpty, team != student.team else { return nil }
      return "\(student.id) \(team) → \(student.team.isEmpty ? "no team" : student.team)"
    }
    return moved.isEmpty ? [] : ["teams that changed: \(moved.abbreviated(to: 20))"]
  }
}
