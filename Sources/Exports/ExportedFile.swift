import Grades

/// What another system reads, and what its user should know before it does.
public struct ExportedFile: Sendable, Equatable {
  public var text: String
  /// In sentences.
  public var warnings: [String] = []
}

extension ClassGrades {
  /// A warning for each reason why grades are not known, week by week.
  ///
  /// - Parameter consequence: What the importing system does with an empty cell, if the user must know.
  package func unknownWarnings(_ consequence: String? = nil) -> [String] {
    var warnings: [String] = []
    var notBegun: [String] = []
    for (index, week) in weeks.enumerated() {
      let unknown = rows.filter { $0.weeks[index].hundredths == nil }
      guard let first = unknown.first?.weeks[index] else { continue }
      guard first.isWeekGraded else {
        if unknown.contains(where: \.weeks[index].isClosed) {
          warnings.append(
            "\(week.week) is past its due date but was never graded, so its grades are left empty.")
        } else {
          notBegun.append(week.week)
        }
        continue
      }
      let reasons: [(WeekGrade.State, String)] = [
        (.held, "held (see lab gradebook held)"), (.waiting, "not graded yet"),
        (.labError, "not graded because of an error in lab"), (.notSubmitted, "nothing submitted yet"),
      ]
      for (state, reason) in reasons {
        let students = unknown.filter { $0.weeks[index].state == state }.map(\.student.id)
        guard !students.isEmpty else { continue }
        warnings.append(
          "\(week.week): \(students.count.counted("grade")) left empty, \(reason): \(students.abbreviated())")
      }
    }
    if !notBegun.isEmpty {
      warnings.append("Not graded yet, and left empty: \(notBegun.joined(separator: ", ")).")
    }
    return warnings.isEmpty ? [] : warnings + [consequence].compactMap { $0 }
  }
}
