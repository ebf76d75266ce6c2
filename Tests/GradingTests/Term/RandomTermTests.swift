import Foundation
import Grades
import Records
import Testing

struct RandomTermTests {
  /// `LAB_TERMS` plays more.
  private static let count = ProcessInfo.processInfo.environment["LAB_TERMS"].flatMap(UInt64.init) ?? 6

  private func text(_ value: TermModel.Value) -> String {
    switch value {
    case .points(let hundredths): Decimals.text(hundredths: hundredths)
    case .excused: "excused"
    case .unknown: "–"
    }
  }

  /// By student, then by assignment.
  private func grades(in play: RandomTerm) throws -> [[String]] {
    let open = try play.term.open()
    let grades = try open.grades()
    #expect(grades.rows.count == play.ids.count)
    return try play.ids.map { id in
      let row = try #require(grades.row(of: id))
      let own = try play.model.assignments.map { try row.grade(in: open.assignment($0.name)) }
      if !own.contains(where: { $0.state == .excused }) {
        #expect(
          own.compactMap(\.hundredths).reduce(0, +) == row.hundredths,
          "the weeks and the assignments add up differently")
      }
      return own.map(\.shortWords)
    }
  }

  @Test(arguments: 1...count)
  func `A random term has the model's grades, and prints every change`(seed: UInt64) throws {
    var play = try RandomTerm(seed: seed)
    var history: [String] = []
    var before = try grades(in: play)
    for _ in 1...45 {
      let command = try play.next()
      history.append(command.description)
      let comment = Comment(rawValue: "seed \(seed):\n" + history.joined(separator: "\n"))
      let printed = try command.run().split(separator: "\n")
      let after = try grades(in: play)
      try #require(after == play.ids.indices.map { play.model.grades(of: $0).map(text) }, comment)
      for (student, id) in play.ids.enumerated() {
        for (index, assignment) in play.model.assignments.enumerated() {
          let (old, new) = (before[student][index], after[student][index])
          guard old != "–" else { continue }
          let line = printed.first {
            $0.dropFirst(2).hasPrefix(id + " ") && $0.contains(" \(assignment.name) ") && $0.contains(" — ")
          }
          try #require(
            (line?.contains("\(assignment.name) \(old) → \(new)") ?? false) == (old != new), comment)
          if command.isExtension { try #require(Double(new) ?? 0 >= Double(old) ?? 0, comment) }
        }
      }
      let log = try play.term.open().gradebook.changes()
      try #require(!command.run().contains(" — "), comment)
      try #require(grades(in: play) == after, comment)
      try #require(play.term.open().gradebook.changes() == log, comment)
      before = after
    }
  }
}
