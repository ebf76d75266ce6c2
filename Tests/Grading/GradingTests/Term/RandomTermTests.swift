import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import TestSupport
import Testing

struct RandomTermTests {
  /// `LAB_TERMS` plays more.
  private static let count = ProcessInfo.processInfo.environment["LAB_TERMS"].flatMap(UInt64.init) ?? 3

  private func text(_ value: TermModel.Value) -> String {
    switch value {
    case .points(let hundredths): Decimals.text(hundredths: hundredths)
    case .excused: "excused"
    case .unknown: "–"
    }
  }

  /// By student, then by assignment, with the total last.
  private func grades(in play: RandomTerm) throws -> [[String]] {
    let open = try play.term.open()
    let grades = try open.grades()
    #expect(grades.rows.count == play.ids.count)
    return try play.ids.map { id in
      let row = try #require(grades.row(of: id))
      return try play.names.map { try row.grade(in: open.assignment($0)).shortWords } + [
        text(row.total.map { .points($0) } ?? .unknown)
      ]
    }
  }

  @Test(arguments: 1...count)
  func `A random term has the model's grades, and prints every change`(seed: UInt64) throws {
    var play = try RandomTerm(seed: seed)
    var history: [String] = []
    var before = try grades(in: play)
    for _ in 1...60 {
      let command = try play.next()
      history.append(command.description)
      let comment = Comment(rawValue: "seed \(seed):\n" + history.joined(separator: "\n"))
      let printed = try command.run().split(separator: "\n")
      let after = try grades(in: play)
      let expected = play.ids.indices.map {
        (play.model.grades(of: $0) + [play.model.total(of: $0, play.total)]).map(text)
      }
      try #require(after == expected, comment)
      for (student, id) in play.ids.enumerated() {
        for (index, name) in (play.names + ["total"]).enumerated() {
          let (old, new) = (before[student][index], after[student][index])
          guard old != "–" else { continue }
          let line = printed.first {
            $0.dropFirst(2).hasPrefix(id + " ") && $0.contains(" \(name) \(old) → ")
          }
          try #require((line?.contains("\(name) \(old) → \(new)") ?? false) == (old != new), comment)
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
