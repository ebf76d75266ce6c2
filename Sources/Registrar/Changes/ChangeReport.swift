import Grades
import Platform
import Records
import Reports
import Runner

/// Changed grades as the screen and the log show them: the student, the old and the new value, and the cause.
struct ChangeReport {
  /// A line per student. Those who lost points are last, where the instructor sees them.
  private(set) var lines: [String] = []
  private(set) var log: [(student: String, scope: Scope, words: String, cause: String)] = []

  /// - Parameter option: What commands need to find the gradebook.
  init(_ changes: GradeChanges, cause: (String, [GradeChanges.Entry]) -> String, option: String) {
    let drops = changes.students.filter { $0.entries.contains(where: \.isDrop) }
    for (row, entries) in changes.students.filter({ !$0.entries.contains(where: \.isDrop) }) + drops {
      let id = row.student.id
      let cause = cause(id, entries)
      let values = entries.map { "\($0.name) \(Self.values(of: $0))" }.joined(separator: ", ")
      lines.append(
        "\(entries.contains(where: \.isDrop) ? "!" : " ") \(Screen.pad(id, 16)) \(values) — \(cause)")
      if let advice = Self.advice(for: row, entries, option: option) { lines.append("    " + advice) }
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

  /// For a grade that fell because a worse submission counts now.
  private static func advice(for row: ClassGrades.Row, _ entries: [GradeChanges.Entry], option: String)
    -> String?
  {
    for item in entries.filter(\.isDrop).compactMap(\.item).reversed() {
      guard let piece = row.pieces(of: item).last(where: { $0.better != nil && !$0.isFixed }),
        let better = piece.better
      else { continue }
      let isBroken = piece.grade.result?.outcome == Outcome.didNotBuild.rawValue
      return (isBroken ? "The latest submission does not build. " : "")
        + "To count the earlier one: lab gradebook choose \(row.student.id.asShellWord) \(better.scope.name) \(better.id)\(option) --reason \"…\""
    }
    return nil
  }
}
