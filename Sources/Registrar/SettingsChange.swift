import Grades
import Intake
import Records
import Reports

/// What a change of the settings does to the grades.
package struct SettingsChange {
  /// The weeks whose maximum changed, a line each.
  private let maxima: [String]
  /// Each grade that changed. A total has no week.
  package let grades: [(student: String, week: String?, words: String)]
  private static let maxLines: Int = 20

  /// Compares the grades of the same records under two settings.
  package init(from old: ClassGrades, to new: ClassGrades) {
    maxima = new.weeks.compactMap { week in
      let before = old.weeks.first { $0.week == week.week }?.maxPoints ?? 0
      return before == week.maxPoints ? nil : "\(week.week) has \(week.maxPoints) points; before: \(before)"
    }
    grades = zip(old.rows, new.rows).flatMap { old, new in
      var pairs: [(week: String?, before: String, after: String)] = new.weeks.map { grade in
        (grade.week, old.weeks.first { $0.week == grade.week }?.shortWords ?? "–", grade.shortWords)
      }
      pairs.append((nil, Self.total(of: old), Self.total(of: new)))
      return pairs.filter { $0.before != $0.after }.map {
        (new.student.id, $0.week, "\($0.week == nil ? "total " : "")\($0.before) → \($0.after)")
      }
    }
  }

  private static func total(of row: ClassGrades.Row) -> String {
    row.total.map(Decimals.text(hundredths:)) ?? "–"
  }

  /// The difference, a line per student.
  ///
  /// - Parameter option: What commands need to find the gradebook.
  package func lines(option: String) -> [String] {
    let students = Dictionary(grouping: grades, by: \.student).sorted { $0.key < $1.key }
    var lines = [
      "\(SettingsFile.name) has changed, and with it the grades of \(students.count.counted("student"))."
    ]
    lines += maxima.map { "  " + $0 }
    lines += students.prefix(Self.maxLines).map { student, changes in
      "  \(Screen.pad(student, 16)) "
        + changes.map { ($0.week.map { $0 + " " } ?? "") + $0.words }.joined(separator: ", ")
    }
    if students.count > Self.maxLines {
      lines.append("  To see all: lab gradebook log\(option) --limit \(grades.count + 10)")
    }
    return lines + [""]
  }
}
