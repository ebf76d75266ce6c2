import GradePolicy
import GradebookDatabase
import Platform
import Settings

extension Decision {
  /// Adds or subtracts points.
  ///
  /// - Parameter replacesHeld: Whether this takes the place of the adjustments that hold the grade.
  package func adjust(by hundredths: Int, isForced: Bool = false, replacesHeld: Bool = false) throws
    -> [String]
  {
    try requirePlausible(hundredths, isForced: isForced)
    let held = try heldAdjustments()
    guard held.isEmpty || replacesHeld else {
      throw UsageError(
        "an earlier adjustment holds \(item.name) for \(held.keys.sorted().abbreviated()), so nothing changed. "
          + "Settle that first. See: lab gradebook held\(open.option)")
    }
    let basis = basis(of: item.scope)
    var repeated: Set<String> = []
    for earlier in try gradebook.adjustments() where earlier.scope == item.scope && !replacesHeld {
      if earlier.hundredths == hundredths, earlier.reason == reason { repeated.insert(earlier.student) }
      // The opposite undoes it.
      if earlier.hundredths == -hundredths { repeated.remove(earlier.student) }
    }
    let ids = students.map(\.id)
    let new = ids.filter { replacesHeld ? held[$0] != nil : !repeated.contains($0) }
    try gradebook.inOneTransaction {
      for (student, own) in held.sorted(by: { $0.key < $1.key }) {
        for (work, earlier) in own {
          try gradebook.adjust(
            [student], in: work.scope, basis: work.basis, hundredths: -earlier, reason: reason)
        }
      }
      if hundredths != 0 {
        try gradebook.adjust(new, in: item.scope, basis: basis, hundredths: hundredths, reason: reason)
      }
    }
    var lines = unchanged(
      ids.filter { !new.contains($0) },
      replacesHeld
        ? "no adjustment holds their grade"
        : "they have this adjustment already. To add it again, give another reason")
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

  /// The adjustments that hold the students' grades, by student.
  private func heldAdjustments() throws -> [String: [(work: DecidedWork, hundredths: Int)]] {
    try rows().reduce(into: [:]) { held, row in
      var listed: Set<UnclearDecision> = []
      // One adjustment can hold several parts.
      for piece in row.pieces(of: item) {
        for decision in piece.unclearDecisions where !listed.contains(decision) {
          guard case .adjustment(let hundredths) = decision.content else { continue }
          held[row.student.id, default: []].append((decision.work, hundredths))
        }
        listed.formUnion(piece.unclearDecisions)
      }
    }
  }

  /// Sets the grade, so that submissions, adjustments and lateness no longer change it.
  package func set(to hundredths: Int, isForced: Bool = false) throws -> [String] {
    try requirePlausible(hundredths, isForced: isForced)
    return try decideGrade(.set(hundredths: hundredths))
  }

  /// Leaves the work out of the students' totals.
  package func excuse() throws -> [String] { try decideGrade(.excused) }

  /// Undoes `set`, or else `excuse`. A decision of the other kind stays.
  package func undo(isExcuse: Bool) throws -> [String] {
    let hint =
      item.kind == .marked
      ? ". To take back an imported mark: lab gradebook unmark \(students.count == 1 ? subject.asShellWord : "STUDENT") \(item.name)\(open.option) --reason \"…\""
      : ""
    return try record(skipping: isExcuse ? "they are not excused" : "the grade is not set" + hint) {
      student, current in
      let parts = zip(item.parts, current).filter { _, decision in
        if case .set = decision?.override.kind {
          !isExcuse
        } else {
          isExcuse && decision?.override.kind == .excused
        }
      }
      let scopes = parts.count == item.parts.count ? [item.scope] : parts.map(\.0.scope)
      return scopes.map { Override(student: student, scope: $0, kind: .cleared, reason: reason) }
    }
  }

  /// Takes back what was imported from a table of marks.
  package func unmark() throws -> [String] {
    try open.requireMarked(item)
    let all = Dictionary(
      grouping: try gradebook.overrides().filter { item.overlaps($0.scope) }, by: \.student)
    let new = students.flatMap { student -> [Override] in
      let own = all[student.id] ?? []
      let kinds: [Override.Kind] =
        (own.lastImported == nil ? [] : [.unmarked]) + (own.isExcusedByTable ? [.cleared] : [])
      return kinds.map { Override(student: student.id, scope: item.scope, kind: $0, reason: reason) }
    }
    return try record(new, skipping: "they have no mark")
  }

  private func decideGrade(_ kind: Override.Kind) throws -> [String] {
    try record(skipping: "this is decided already") { student, current in
      var new = Override(student: student, scope: item.scope, kind: kind, reason: reason)
      if case .set = kind, item.kind == .marked { new.maxPoints = item.maxPoints }
      return current.allSatisfy { $0?.isClear == true && $0?.override.says(theSameAs: new) == true }
        ? [] : [new]
    }
  }

  /// - Parameter decide: Gives a student's new overrides, from the one that applies in each part of the item now.
  private func record(
    skipping words: String, _ decide: (String, [(override: Override, isClear: Bool)?]) -> [Override]
  ) throws
    -> [String]
  {
    let overrides = Dictionary(grouping: try gradebook.overrides().filter(\.kind.decidesGrade), by: \.student)
    let schedule = schedule
    let new = students.flatMap { student in
      let current = item.parts.map { part in
        schedule.assignments.first { $0.parts.contains(part) }.flatMap {
          schedule.gradeDecision(in: part, of: $0, among: overrides[student.id] ?? [])
        }
      }
      return decide(student.id, current)
    }
    return try record(new, skipping: words)
  }

  private func record(_ new: [Override], skipping words: String) throws -> [String] {
    try open.record(new)
    let recorded = Set(new.map(\.student))
    return try unchanged(students.map(\.id).filter { !recorded.contains($0) }, words)
      + (students.count == 1
        ? status() : ["Recorded for \(recorded.count.counted("student")) in \(item.name)."])
  }
}

extension Override {
  func says(theSameAs other: Override) -> Bool {
    scope == other.scope && kind == other.kind && reason == other.reason && maxPoints == other.maxPoints
  }
}
