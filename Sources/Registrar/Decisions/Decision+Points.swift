import Grades
import Platform
import Records
import Reports

extension Decision {
  /// Adds or subtracts points.
  package func adjust(by hundredths: Int, isForced: Bool = false) throws -> [String] {
    try requirePlausible(hundredths, isForced: isForced)
    let last = Dictionary(
      try gradebook.adjustments().filter { $0.scope == item.scope }.map { ($0.student, $0) }
    ) { $1 }
    let repeated = Set(
      last.values.filter { $0.hundredths == hundredths && $0.reason == reason }.map(\.student))
    let ids = students.map(\.id)
    try gradebook.adjust(
      ids.filter { !repeated.contains($0) }, in: item.scope, hundredths: hundredths, reason: reason)
    var lines = unchanged(
      ids.filter(repeated.contains),
      "this is their last adjustment already. To add it again, give another reason")
    let rows = try rows()
    let fixed = rows.filter { $0.pieces(of: item).allSatisfy(\.isFixed) }.map(\.student.id)
    if !fixed.isEmpty {
      lines.append("It does not apply while the grade is set or excused: \(fixed.abbreviated(to: 20))")
    }
    let above = rows.filter { $0.cells[0].hundredths ?? 0 > 100 * (item.maxPoints + item.maxBonusPoints) }
      .map(\.student.id)
    if hundredths > 0, !above.isEmpty {
      lines.append("Now above the maximum of \(item.name): \(above.abbreviated(to: 20))")
    }
    if hundredths < 0, rows.count == 1, fixed.isEmpty, rows[0].cells[0].hundredths == 0 {
      lines.append(
        "A new submission can raise this grade again. To keep it at 0: lab gradebook set \(ids[0].asShellWord) \(item.name) 0\(open.option) --reason \"…\""
      )
    }
    return try lines + status()
  }

  /// Sets the grade, so that submissions, adjustments and lateness no longer change it.
  package func set(to hundredths: Int, isForced: Bool = false) throws -> [String] {
    try requirePlausible(hundredths, isForced: isForced)
    return try decideGrade(.set(hundredths: hundredths))
  }

  /// Leaves the work out of the students' totals.
  package func excuse() throws -> [String] { try decideGrade(.excused) }

  /// Undoes `set` and `excuse`.
  package func clear() throws -> [String] { try decideGrade(.cleared) }

  private func decideGrade(_ kind: Override.Kind) throws -> [String] {
    let overrides = Dictionary(grouping: try gradebook.overrides().filter(\.kind.decidesGrade), by: \.student)
    let new = students.map { Override(student: $0.id, scope: item.scope, kind: kind, reason: reason) }.filter
    { new in
      item.parts.contains { part in
        let last = overrides[new.student]?.last { $0.scope.applies(to: part) }
        return kind == .cleared ? last?.kind ?? .cleared != .cleared : last?.says(theSameAs: new) != true
      }
    }
    try gradebook.record(new)
    let recorded = Set(new.map(\.student))
    let skipped = students.map(\.id).filter { !recorded.contains($0) }
    let words = kind == .cleared ? "the grade is not set or excused" : "this is decided already"
    return try unchanged(skipped, words)
      + (students.count == 1 ? status() : ["Recorded for \(new.count.counted("student")) in \(item.name)."])
  }
}

extension Override {
  func says(theSameAs other: Override) -> Bool {
    scope == other.scope && kind == other.kind && reason == other.reason
  }
}
