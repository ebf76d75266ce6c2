import Decisions
import GradePolicy
import Platform
import Testing

extension RandomTerm {
  /// The gradebook's grades by student, then by assignment, with the total last.
  package func grades() throws -> [[String]] {
    let open = try term.open()
    let grades = try open.grades()
    #expect(grades.rows.count == ids.count)
    return try ids.map { id in
      let row = try #require(grades.row(of: id))
      return try names.map { try row.grade(in: open.assignment($0)).shortWords } + [
        text(row.total.map { .points($0) } ?? .unknown)
      ]
    }
  }

  /// The model's grades in the same form.
  package var expectedGrades: [[String]] {
    ids.indices.map { (model.grades(of: $0) + [model.total(of: $0, total)]).map(text) }
  }

  private func text(_ value: TermModel.Value) -> String {
    switch value {
    case .points(let hundredths): Decimals.text(hundredths: hundredths)
    case .excused: "excused"
    case .unknown: "–"
    }
  }
}
