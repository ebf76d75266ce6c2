import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Settings
import SharedRecords
import TerminalOutput

/// Changed grades as the screen and the log show them: the student, the old and the new value, and the cause.
struct ChangeReport {
  /// A line per student. Those who lost points are last, where the instructor sees them.
  private(set) var lines: [String] = []
  /// A line per student whose total only gained a first grade.
  let newTotals: [String]
  private(set) var log: [(student: String, scope: Scope, words: String, cause: String)] = []

  /// - Parameter option: What commands need to find the gradebook.
  init(_ changes: GradeChanges, cause: (String, [GradeChanges.Entry]) -> String, now: Date, option: String) {
    newTotals = changes.newTotals.map { student, total, first in
      "  \(Screen.pad(verbatim: student, 16)) total \(Self.values(of: total)), with "
        + first.map { "\($0.new) in \($0.name)" }.joined(separator: ", ")
    }
    let drops = changes.students.filter { $0.entries.contains(where: \.isDrop) }
    for (row, entries) in changes.students.filter({ !$0.entries.contains(where: \.isDrop) }) + drops {
      let id = row.student.id
      let cause = cause(id, entries)
      let values = entries.map { "\($0.name) \(Self.values(of: $0))" }.joined(separator: ", ")
      lines.append(
        "\(entries.contains(where: \.isDrop) ? "!" : " ") \(Screen.pad(verbatim: id, 16)) \(values) — \(cause)"
      )
      lines += Self.advice(for: row, entries, now: now, option: option).map { "    " + $0 }
      log += entries.map { entry in
        (
          id, entry.item?.scope ?? .course,
          (entry.item == nil ? entry.name + " " : "") + Self.values(of: entry), cause
        )
      }
    }
  }

  private static func values(of entry: GradeChanges.Entry) -> String {
    let old = entry.old
    return (old.value == old.lastKnown ? old.value : "\(old.value) (\(old.lastKnown) before that)")
      + " → \(entry.new)"
  }

  /// A line per assignment that lost points because a worse submission counts. Before the deadline, the student can send another.
  private static func advice(
    for row: ClassGrades.Row, _ entries: [GradeChanges.Entry], now: Date, option: String
  )
    -> [String]
  {
    let dropped = Set(entries.filter(\.isDrop).map(\.name))
    var advised: Set<String> = []
    return row.pieces.compactMap { piece in
      let name = piece.grade.name
      guard dropped.contains(name), !piece.isFixed, let better = piece.better,
        piece.grade.dueDate ?? .distantPast < now,
        advised.insert(name).inserted
      else { return nil }
      return
        "To count the earlier one: lab gradebook choose \(row.student.id.asShellWord) \(name) \(better.id)\(option) --reason \"…\""
    }
  }
}
