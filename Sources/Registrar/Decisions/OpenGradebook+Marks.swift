import Grades
import Intake
import Platform
import Records
import Reports

extension OpenGradebook {
  /// Records the marks in a table, and returns the lines to print. A student without a mark there keeps theirs.
  package func importMarks(from path: String, for item: GradeItem, column: String?, isForced: Bool) throws
    -> [String]
  {
    guard item.kind == .marked else {
      throw UsageError(
        "\(item.name) is graded from its stages. For marks, add an assignment with \"points:\" to \(SettingsFile.name). See: lab read assignments"
      )
    }
    let content = try Roster.contents(ofFile: path)
    let students = try gradebook.students()
    let sheet = try MarkSheet(
      content, name: path, for: item, column: column, students: students + gradebook.removedStudents(),
      allowsExtra: isForced)
    let earlier = Dictionary(
      grouping: try gradebook.overrides().filter { item.overlaps($0.scope) }, by: \.student)
    let new = sheet.marks.flatMap { mark -> [Override] in
      let own = earlier[mark.student] ?? []
      let kind = mark.hundredths.map(Override.Kind.mark) ?? .excused
      let override = Override(student: mark.student, scope: item.scope, kind: kind, reason: mark.comment)
      let isKnown = own.last { $0.kind.isMark == kind.isMark }?.says(theSameAs: override) == true
      // A mark in place of "EX" ends the excuse.
      let endsExcuse = kind.isMark && own.last(where: \.kind.decidesGrade)?.kind == .excused
      let end = Override(
        student: mark.student, scope: item.scope, kind: .cleared, reason: "marked in \(path)")
      return (isKnown ? [] : [override]) + (endsExcuse ? [end] : [])
    }
    try gradebook.record(new)
    try gradebook.remember([InputFile.input(at: path, content: content, kind: InputFile.marks)])
    let missing = try grades(of: item).rows.filter { $0.cells[0].state == .notSubmitted }.map(\.student.id)
    return sheet.remarks
      + [
        "\(item.name): \(sheet.marks.count.counted("mark")), \(Set(new.map(\.student)).count) of them new or changed."
      ]
      + (missing.isEmpty ? [] : ["Without a mark, and so without a grade: \(missing.abbreviated(to: 20))"])
  }
}
