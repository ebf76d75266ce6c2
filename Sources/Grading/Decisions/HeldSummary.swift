import Foundation
import GradePolicy
import GradebookDatabase
import Languages
import Platform
import Settings
import SharedRecords

/// Everything that is held, each with the reason and the commands that resolve it.
public struct HeldSummary {
  /// The lines to show; none if nothing is held. They may contain students' text.
  public private(set) var lines: [String] = []
  private let option: String

  /// Describes what is held in the columns of `grades`.
  ///
  /// - Parameter option: What commands need to find the gradebook, after a space.
  public init(_ grades: ClassGrades, option: String) {
    self.option = option
    let names = Dictionary(grades.rows.map { ($0.student.id, $0.student.label) }) { $1 }
    var listed: Set<[String]> = []
    for (index, item) in grades.columns.enumerated() {
      func rows(with doubt: Grade.Doubt) -> [ClassGrades.Row] {
        grades.rows.filter { $0.cells[index].doubts.contains(doubt) }
      }
      let holds = grades.holds.filter { item.overlaps($0.scope) }
      let untimed = rows(with: .time).flatMap { row in
        row.cells[index].untimed.reduce(into: [Submission]()) { files, next in
          if !files.contains(where: next.isFromSameFile) { files.append(next) }
        }
      }
      let failed = [Grade.Doubt.toolchain, .contract].flatMap { kind in
        rows(with: kind).flatMap { row in
          row.pieces(of: item).flatMap(\.codeDoubts).reduce(into: [CodeDoubt]()) { doubts, next in
            if next.kind == kind, !doubts.contains(next) { doubts.append(next) }
          }
        }
      }
      let count = Set(holds.map(\.path)).count + untimed.count + failed.count
      let decisions = grades.schedule.assignments(in: item).map {
        HeldDecisions(in: $0, of: grades, option: option)
      }
      let counts = [(count, "file"), (decisions.reduce(0) { $0 + $1.count }, "decision")]
      let subjects = counts.filter { $0.0 > 0 }.map { $0.counted($1) }
      guard !subjects.isEmpty else { continue }
      let held = grades.rows.count { $0.cells[index].state == .held }
      lines.append(
        "Held in \(item.name): \(subjects.joined(separator: ", ")). "
          + "Exports leave out \(held.counted("grade")) until you decide.")
      lines += decisions.flatMap(\.lines)
      var listedInItem: Set<[String]> = []
      for hold in holds {
        // A file is held in each week of its assignment, and a file for a whole week in each of its assignments.
        let entry = entry(for: hold, names: names)
        guard listedInItem.insert(entry).inserted else { continue }
        if listed.insert(entry).inserted {
          lines += entry
        } else {
          lines.append("  \(hold.path.pathFromCurrentFolder): see above")
        }
      }
      for doubt in failed { add(doubt, in: item, names: names) }
      let unmatched = rows(with: .unmatchedFile).map(\.student.id)
      if !unmatched.isEmpty {
        lines += [
          "",
          "  Students without a submission are held while a file has no owner: \(unmatched.abbreviated(to: 20))",
        ]
      }
      add(
        untimed.filter { $0.timeSource == .canvasLate }, "Canvas marks these as late, by an unknown amount",
        names: names)
      add(
        untimed.filter { $0.timeZone != nil },
        "These may be late: their times were read in another time zone than \(grades.settings.timeZone.identifier)",
        names: names)
      add(
        untimed.filter { $0.timeSource != .canvasLate && $0.timeZone == nil },
        "These may be late: they have only the time of a download, copy or clone", names: names)
    }
  }

  private func entry(for hold: Hold, names: [String: String]) -> [String] {
    let path = hold.path.pathFromCurrentFolder
    let students = hold.students.map { names[$0] ?? $0 }.abbreviated()
    let owners = hold.students.map(\.asShellWord)
    func assign(_ owners: String, _ more: String = "") -> String {
      "lab gradebook assign \((path.hasPrefix("-") ? "./" + path : path).asShellWord) \(owners) \(hold.scope.option)\(more)\(option)"
    }
    var lines = ["", "  \(path)", "    \(hold.reason.prefix(1).uppercased())\(hold.reason.dropFirst())."]
    switch hold.kind {
    case .owner, .team, .order:
      if !students.isEmpty { lines.append("    Likely: \(students)") }
      lines += [
        "    assign:  "
          + assign(owners.count == 1 || hold.kind == .order ? owners.joined(separator: " ") : "STUDENT"),
        "    ignore:  " + assign("none"),
      ]
    case .assignment:
      lines += [
        "    From \(students). Grade it with its own assignment, or:",
        "    count it here:  " + assign(owners.joined(separator: " ")),
        "    ignore it here: " + assign("none"),
      ]
    case .content:
      lines.append("    From \(students). Grade a corrected file, or:")
      if hold.hasSeveralCopies {
        lines.append("    choose:  " + assign(owners.joined(separator: " "), " --folder COPY"))
      }
      lines.append(
        "    give no points for it:  lab gradebook accept \(owners.first ?? "STUDENT") \(hold.scope.name)\(option) --reason \"…\""
      )
    case .assigned:
      lines.append(
        "    Repeat your lab grade command, or:  lab grade \(path.asShellWord) \(hold.scope.option)\(option)")
    }
    return lines
  }

  private mutating func add(_ doubt: CodeDoubt, in item: GradeItem, names: [String: String]) {
    let student = doubt.submission.student
    lines += ["", "  \(names[student] ?? student): \(doubt.submission.source)"]
    switch doubt.reason {
    case .toolchain(let newer): lines += Self.advice(on: newer)
    case .contract(let files):
      lines += [
        "    It loses points with your \(files.joined(separator: ", ")), and was written for another version.",
        "    Make your change compatible and grade again, or grade a corrected file. Or:",
      ]
    }
    lines.append(
      "    keep the result:  lab gradebook accept \(student.asShellWord) \(item.name)\(option) --reason \"…\""
    )
  }

  private static func advice(on newer: NewerVersion) -> [String] {
    let needed = "\(newer.languageName) \(newer.neededVersion)"
    let cause =
      switch newer.cause {
      case .code(let evidence): evidence
      case .archive: "The student has \(needed)"
      case .settings: "\(CourseSettings.fileName) promises \(needed)"
      }
    return [
      "    It fails with this grader's \(newer.languageName) \(newer.version), and may work with a newer one. \(cause).",
      "    Install \(needed), and repeat your lab grade command on this machine "
        + "\(ProgrammingLanguages.named(newer.language)?.toolsSelection ?? "with it"). Or:",
    ]
  }

  private mutating func add(_ submissions: [Submission], _ reason: String, names: [String: String]) {
    guard !submissions.isEmpty else { return }
    lines += ["", "  \(reason)."]
    for submission in submissions {
      lines += [
        "    \(names[submission.student] ?? submission.student): \(submission.source)",
        "      lab gradebook time \(submission.student.asShellWord) \(submission.scope.name) \"YYYY-MM-DD HH:MM\" "
          + "--submission \(submission.id)\(option) --reason \"…\"",
      ]
    }
    lines.append(
      "    For all of them, repeat your lab grade command with --times TABLE, or with --received \"YYYY-MM-DD HH:MM\""
    )
  }
}
