import Foundation
import TestSupport
import Testing

@Suite(.needsSandbox)
struct ServedExerciseTests {
  private let course: EditedClass

  init() throws { course = try EditedClass() }

  /// A joined student's folder, with a copy of the exercise as it is now. Returns the start of a command there.
  private func laptop(of student: String, joining workshop: RunningWorkshop) throws -> String {
    let home = try Scratch.folder().path
    let start = "cd \(home)/course && "
    try course.run(
      "cp -R exercises \(home) && rm \(home)/exercises/ids/private_checks.py && mkdir \(home)/course")
    // A real student's copy is installed, and needs no trust. This gives it before it looks for the scenario.
    try course.run(start + "lab verify ids --scenarios none", status: 64)
    try course.run(start + "lab start ids && lab join \(workshop.url) \(workshop.code(of: student))")
    return start
  }

  @Test func `A corrected check reaches earlier work, however it arrived`() throws {
    try course.toggleWrongCheck()
    try course.grade(["cho": .largeIDs])
    let workshop = try course.serve()
    try course.send(.largeIDs, from: "ana", to: workshop)
    try #require(try course.wait { try course.grades() == ["ana": "0/10", "cho": "0/10"] })
    try course.toggleWrongCheck()
    #expect(
      try course.wait {
        try course.grades() == ["ana": "10/10", "cho": "10/10"] && workshop.warnings() == ""
      })
  }

  @Test func `The board and the student are told of an edit`() throws {
    try course.grade(["ana": .correct])
    let workshop = try RunningWorkshop(course.term)
    let laptop = try laptop(of: "ana", joining: workshop)
    try course.addScenario("secret", to: "private_checks.py")
    #expect(try course.wait { try workshop.warnings().contains("hw1: 1 outdated result") })
    let status = try course.run(laptop + "lab status")
    #expect(status.contains("hw1: outdated") && !status.contains("Your copy"))

    try course.toggleWrongCheck()
    #expect(
      try course.wait {
        try course.run(laptop + "lab test --quick", status: 1).contains("Your copy of ids is out of date")
      })
    try course.run(
      "lab new locks --exercise && sed -i 's/2090-01-02/2091-03-04/; $a\\  hw2: {stages: [LA]}' course.yaml")
    #expect(
      try course.wait {
        try course.run(laptop + "lab status").contains(/2091-03-04 23:59 hw1.*You lack the exercise locks/)
      })
  }

  @Test func `Grading resumes when the solution is repaired`() throws {
    let correct = try course.archive(.correct)
    try course.edit("s/+= 1/+= 0/", in: NewExercise.solution)
    let workshop = try course.serve()
    try workshop.client.send(.submit, "?work=hw1", token: workshop.token(of: "ana"), body: correct)
    try #require(try course.wait { try workshop.warnings().contains("solution does not pass") })
    try course.edit("s/+= 0/+= 1/", in: NewExercise.solution)
    #expect(try course.wait { try course.grades() == ["ana": "10/10"] && workshop.warnings() == "" })
  }

  @Test(arguments: [true, false]) func `A broken exercise stops only itself`(hasManifest: Bool) throws {
    try course.run("lab new locks --exercise && echo '  hw2: {stages: [LA], due: 2090-02-01}' >>course.yaml")
    try course.run(
      "lab gradebook extend ana hw2 '1 day' --reason why && echo '(' >>exercises/locks/private_checks.py")
    if !hasManifest { try course.run("rm exercises/locks/manifest.json") }
    let workshop = try course.serve()
    try course.send(.correct, from: "ana", to: workshop)
    try course.run("lab gradebook extend ben \(hasManifest ? "hw2" : "hw1") '1 day' --reason why")
    #expect(try course.wait { try course.grades() == ["ana": "10/10"] })
    #expect(try workshop.warnings().contains("locks/private_checks.py:6: SyntaxError"))
    try course.run("lab gradebook --export csv all.csv", status: hasManifest ? 0 : 64)
  }

  @Test func `Work for a broken exercise is received, and graded after the repair`() throws {
    let workshop = try course.serve()
    try course.edit("$a (", in: "private_checks.py")
    try #require(try course.wait { try workshop.warnings().contains("SyntaxError") })
    try course.send(.correct, from: "ana", to: workshop)
    #expect(try course.grades() == ["ana": "waiting"])
    try course.edit("$d", in: "private_checks.py")
    #expect(try course.wait { try course.grades() == ["ana": "10/10"] && workshop.warnings() == "" })
  }
}
