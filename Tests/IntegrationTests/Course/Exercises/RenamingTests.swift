import Foundation
import GradebookDatabase
import TestSupport
import Testing

@Suite(.needsSandbox)
struct RenamingTests {
  private let course: EditedClass
  private let decided = ["ana": "9/10", "ben": "7/10"]

  init() throws {
    course = try EditedClass()
    try course.grade(["ana": .correct], on: 4)
    for decision in ["extend ana hw1 '3 days'", "adjust ana hw1 -1", "set ben hw1 7"] {
      try course.run("lab gradebook \(decision) --reason why")
    }
  }

  /// Expects grading to stop, and runs the command that it offers.
  private func follow(_ command: String, naming text: String) throws {
    let said = try course.run(EditedClass.grade + " in4", status: 64)
    #expect(said.contains("lab gradebook " + command) && said.contains(text), "\(said)")
    for _ in 1...2 { try course.run("lab gradebook \(command) --reason why") }
  }

  @Test func `A renamed stage keeps its decisions, also in a merge with an older copy`() throws {
    try course.run("cp gradebook.sqlite older.sqlite")
    try course.renameStage(to: "IDS")
    for wrong in ["IA GA", "IA IDZ", "IB IDS", "IDS IA"] {
      try course.run("lab gradebook rename --stage \(wrong) --reason why", status: 64)
    }
    try follow("rename --stage IA IDS", naming: "the stage IA")
    #expect(try !course.run(EditedClass.grade + " in4").contains("before: 0"))
    try course.run(EditedClass.grade + " --merge older.sqlite")
    #expect(try course.grades() == decided)
    #expect(try Gradebook(reading: course.term.path("gradebook.sqlite")).faults() == [])
  }

  @Test func `A renamed exercise keeps its decisions, and grades files with the old name`() throws {
    try course.term.write(course.archive(.largeIDs), to: "in2/cho.tar.gz")
    try course.run(
      "cp gradebook.sqlite copy.sqlite && lab gradebook adjust ana hw1 -2 --reason copy --gradebook copy.sqlite"
    )
    try course.renameExercise(to: "tickets")
    try follow("rename --exercise ids tickets", naming: "exercises/ids is missing")
    try course.run(EditedClass.grade + " in2 in4")
    #expect(try !course.run("lab grade --merge copy.sqlite --week tickets").contains("merge again"))
    #expect(try course.grades() == decided.merging(["ana": "7/10", "cho": "10/10"]) { $1 })
  }

  @Test func `Marks stay in an assignment whose name ends like a renamed stage`() throws {
    try course.run(
      "echo '  report-IA: {points: 20}' >>course.yaml && printf 'id,points\\nana,18\\n' >marks.csv")
    try course.run("lab gradebook import marks.csv --assignment report-IA")
    try course.renameStage(to: "IDS")
    try course.run(
      "sed -i s/report-IDS/report-IA/ course.yaml && lab gradebook rename --stage IA IDS --reason why")
    #expect(try course.grades(in: "report-IA") == ["ana": "18/20"])
    #expect(try course.run("lab gradebook ana").contains("12 of 12, scaled to 10 of 10"))
  }

  @Test func `A released result keeps its points under a new name`() throws {
    try course.run(EditedClass.release)
    try course.renameStage(to: "IDS")
    try follow("rename --stage IA IDS", naming: "the stage IA")
    #expect(try course.run(EditedClass.grade + " in4").contains("Keeping the released results"))
    #expect(try course.grades()["ana"] == "9/10*")
  }

  @Test func `A missing scenario is named with its file`() throws {
    try course.edit("s/IA.crashes/IA.restarts/")
    try follow("rename --scenario IA.crashes IA.restarts", naming: "ids/checks.py: it lacks IA.crashes")
    try course.run("rm exercises/ids/private_checks.py")
    try follow("remove --scenario IA.large", naming: "private_checks.py: there is no such file")
    try course.run(EditedClass.grade)
    #expect(try course.grades() == decided)
  }

  @Test func `The records of a removed exercise apply again when it returns`() throws {
    try course.run("mv exercises away && mv course.yaml away.yaml && echo 'seeds: 1' >course.yaml")
    try follow("remove --exercise ids", naming: "exercises/ids is missing")
    #expect(try !course.run("lab gradebook").contains("before: 0"))
    try course.run("mv away exercises && mv away.yaml course.yaml")
    #expect(try course.grades() == decided)
  }
}
