import Foundation
import Grades
import Platform
import Records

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
      guard holds.count + untimed.count > 0 else { continue }
      let held = grades.rows.count { $0.cells[index].state == .held }
      lines.append(
        "Held in \(item.name): \((holds.count + untimed.count).counted("file")). "
          + "Exports leave \(held.counted("grade")) empty until you decide.")
      for hold in holds { add(hold, names: names) }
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
        untimed.filter { $0.timeSource != .canvasLate },
        "These may be late: they have only the time of a download, copy or clone", names: names)
    }
  }

  private mutating func add(_ hold: Hold, names: [String: String]) {
    let path = hold.path.pathFromCurrentFolder
    let students = hold.students.map { names[$0] ?? $0 }.abbreviated()
    let owners = hold.students.map(\.asShellWord)
    func assign(_ owners: String, _ more: String = "") -> String {
      "lab gradebook assign \((path.hasPrefix("-") ? "./" + path : path).asShellWord) \(owners) \(hold.scope.option)\(more)\(option)"
    }
    lines += ["", "  \(path)", "    \(hold.reason.prefix(1).uppercased())\(hold.reason.dropFirst())."]
    switch hold.kind {
    case .owner, .order:
      if !students.isEmpty { lines.append("    Likely: \(students)") }
      lines += [
        "    assign:  "
          + assign(owners.count == 1 || hold.kind == .order ? owners.joined(separator: " ") : "STUDENT"),
        "    ignore:  " + assign("none"),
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
