import Decisions
import GradebookDatabase
import TestSupport
import Testing

struct RandomTermTests {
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
