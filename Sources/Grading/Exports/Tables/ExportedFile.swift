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
  /// - Parameter consequence: What the importing system does with an empty cell, if the user must know.
  package func unknownWarnings(_ consequence: String? = nil) -> [String] {
    var warnings: [String] = []
    var notBegun: [String] = []
    for (index, item) in columns.enumerated() {
      warnings += ungradedPartsWarning(for: item) + provisionalWarning(forColumn: index)
      let unknown = rows.filter { $0.cells[index].hundredths == nil && $0.cells[index].state != .excused }
      guard let first = unknown.first?.cells[index] else { continue }
      guard item.kind != .marked else {
        warnings.append(
          "\(item.name): \(unknown.count.counted("grade")) left empty, no mark was imported: \(unknown.map(\.student.id).abbreviated())"
        )
        continue
      }
      guard
        first.isClassGraded || unknown.count < rows.count || unknown.contains(where: \.cells[index].isPending)
      else {
        if unknown.contains(where: \.cells[index].isClosed) {
          warnings.append(
            "\(item.name) is past its due date but was never graded, so its grades are left empty.")
        } else {
          notBegun.append(item.name)
        }
        continue
      }
      let reasons: [(Grade.State, String)] = [
        (.held, "held (see lab gradebook held)"), (.waiting, "not graded yet"),
        (.labError, "not graded because of an error in the grader or the checks"),
        (.notSubmitted, "no submission counts yet"),
      ]
      for (state, reason) in reasons {
        let students = unknown.filter { $0.cells[index].state == state }.map(\.student.id)
        guard !students.isEmpty else { continue }
        warnings.append(
          "\(item.name): \(students.count.counted("grade")) left empty, \(reason): \(students.abbreviated())")
      }
    }
    if !notBegun.isEmpty {
      warnings.append("Not graded yet, and left empty: \(notBegun.joined(separator: ", ")).")
    }
    return warnings.isEmpty ? [] : warnings + [consequence].compactMap { $0 }
  }

  /// A column is the sum of what is graded so far.
  private func ungradedPartsWarning(for item: GradeItem) -> [String] {
    let pieces = rows.first?.pieces(of: item) ?? []
    let missing = pieces.filter { !$0.grade.isClassGraded }
    guard !missing.isEmpty, missing.count < pieces.count else { return [] }
    let names = missing.map { item.kind == .week ? $0.grade.name : $0.stageNames }
    return ["\(item.name) has no points yet for what was never graded: \(names.joined(separator: ", "))"]
  }

  private func provisionalWarning(forColumn index: Int) -> [String] {
    let students = rows.filter { row in
      row.cells[index].hundredths != nil
        && row.pieces(of: columns[index]).contains { $0.mayRise && !$0.isFixed }
    }.map(\.student.id)
    guard !students.isEmpty else { return [] }
    return [
      "\(columns[index].name): \(students.count.counted("grade")) may still rise, because another submission is not graded yet: \(students.abbreviated())"
    ]
  }

  /// For a format that cannot say that a student is excused.
  var excusedWarning: [String] {
    let excused = rows.flatMap { row in
      row.cells.filter { $0.state == .excused }.map { "\(row.student.id) in \($0.name)" }
    }
    return excused.isEmpty
      ? []
      : [
        "Excused, and left empty. Exclude these grades where you import them: \(excused.abbreviated(to: 20))"
      ]
  }
}
