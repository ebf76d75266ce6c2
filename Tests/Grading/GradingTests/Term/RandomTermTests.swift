import Decisions
import Exports
import Foundation
import GradePolicy
import GradebookDatabase
import TestSupport
import Testing

struct RandomTermTests {
  @Test(arguments: 1...RandomTerm.count)
  func `While the settings change, each exported grade is the model's or is held`(seed: UInt64) throws {
    var play = try EditedTerm(seed: seed)
    var counts = (compared: 0, held: 0)
    for _ in 1...40 {
      try play.step()
      let grades = try play.term.open().grades()
      let table = grades.commaSeparated().text.split(whereSeparator: \.isNewline).map {
        $0.components(separatedBy: ",")
      }
      for (row, cells) in zip(grades.rows, table.dropFirst()) {
        for assignment in play.model.assignments {
          let id = row.student.id
          let cell = cells[try #require(table[0].firstIndex(of: assignment.name))]
          let expected = play.model.grade(of: id, in: assignment)
          let files = play.model.files(of: id, for: assignment.stages)
          let comment = Comment(
            rawValue: "seed \(seed): \(id) has \"\(cell)\" in \(assignment.name), not \(expected)\n"
              + play.history.joined(separator: "\n"))
          switch try #require(row.cells.first { $0.name == assignment.name }).state {
          case .held:
            try #require(cell.isEmpty && play.affected.contains(id), comment)
            counts.held += 1
          case .waiting:
            let lacksStage = files.contains { !assignment.stages.allSatisfy($0.stages.contains) }
            try #require(cell.isEmpty && lacksStage, comment)
          case _ where cell.isEmpty:
            let lacksFile = assignment.stages.contains { play.model.files(of: id, for: [$0]).isEmpty }
            try #require(lacksFile && [.points(0), .undefined].contains(expected), comment)
          case _ where cell == "EX": try #require(expected == .excused, comment)
          default:
            let isEqual =
              if case .points(let points) = expected { abs(points - (Double(cell) ?? -1)) < 0.02 } else {
                false
              }
            try #require(isEqual, comment)
            counts.compared += 1
          }
        }
      }
    }
    #expect(counts.compared > 0)
    print("seed \(seed): \(counts.compared) grades compared, \(counts.held) held")
  }

  @Test(arguments: 1...RandomTerm.count)
  func `A random term has the model's grades, and prints every change`(seed: UInt64) throws {
    var play = try RandomTerm(seed: seed)
    var history: [String] = []
    var before = try play.grades()
    for _ in 1...60 {
      let command = try play.next()
      history.append(command.description)
      let comment = Comment(rawValue: "seed \(seed):\n" + history.joined(separator: "\n"))
      let printed = try command.run().split(separator: "\n")
      let after = try play.grades()
      try #require(after == play.expectedGrades, comment)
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
      try #require(play.grades() == after, comment)
      try #require(play.term.open().gradebook.changes() == log, comment)
      before = after
    }
  }
}
