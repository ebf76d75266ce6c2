import GradePolicy
import GradebookDatabase
import Platform
import Settings

/// What another system reads, and what its user should know before it does.
public struct ExportedFile: Sendable, Equatable {
  public var text: String
  /// In sentences.
  public var warnings: [String] = []
}

extension ClassGrades {
  /// A warning for each reason why grades are not known, column by column.
  ///
  /// - Parameter consequence: What becomes of them in the export, if the user must know.
  package func unknownWarnings(_ consequence: String? = nil) -> [String] {
    var warnings: [String] = []
    var notBegun: [String] = []
    for (index, item) in columns.enumerated() {
      let unknown = rows.filter { !$0.isComplete(in: item) }
      guard let first = unknown.first else { continue }
      let neverGraded = first.pieces(of: item).filter { !$0.grade.isClassGraded }
      let isBlank =
        unknown.count == rows.count && unknown.allSatisfy { $0.cells[index].state == .notSubmitted }
      if item.kind != .marked, isBlank, neverGraded.count == item.parts.count {
        if unknown.contains(where: \.cells[index].isClosed) {
          warnings.append("\(item.name) is past its due date, but was never graded.")
        } else {
          notBegun.append(item.name)
        }
        continue
      }
      for (reason, students) in Dictionary(grouping: unknown, by: { Self.reason(for: $0, in: item) }).sorted(
        by: { $0.key < $1.key })
      {
        warnings.append(
          "\(item.name): \(students.count.counted("grade")) not known, \(reason): \(students.map(\.student.id).abbreviated())"
        )
      }
    }
    if !notBegun.isEmpty { warnings.append("Not graded yet: \(notBegun.joined(separator: ", ")).") }
    return warnings.isEmpty ? [] : warnings + [consequence].compactMap { $0 }
  }

  private static func reason(for row: Row, in item: GradeItem) -> String {
    switch row.grade(in: item).state {
    case .held: return "held (see lab gradebook held)"
    case .waiting: return "not graded yet"
    case .labError: return "not graded because of an error in the grader or the checks"
    case .notSubmitted: return item.kind == .marked ? "no mark was imported" : "no submission counts yet"
    case .graded, .excused:
      let missing = row.pieces(of: item).filter { !$0.isKnown }
      let names = missing.map { item.kind == .week ? $0.grade.name : $0.stageNames }
      return "there are no points yet for \(names.joined(separator: ", "))"
    }
  }

  /// For a format that cannot say that a student is excused.
  var excusedWarning: [String] {
    let excused = rows.flatMap { row in
      row.cells.filter { $0.state == .excused }.map { "\(row.student.id) in \($0.name)" }
    }
    return excused.isEmpty
      ? []
      : [
        "Excused, and not exported. Exclude these grades where you import the file: \(excused.abbreviated(to: 20))"
      ]
  }
}
