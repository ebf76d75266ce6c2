import Foundation
import TestSupport
import Testing

@Suite(.needsSandbox)
struct OutdatedResultTests {
  @Test func `Points and their maximum come from the same checks`() throws {
    let course = try EditedClass()
    try course.grade(["ana": .correct])
    let edits: [(maximum: Int, () throws -> Void)] = [
      (20, { try course.edit("s/points=4/points=14/") }), (15, { try course.edit("s/points=6/points=1/") }),
      (20, { try course.addScenario("more") }),
    ]
    for (maximum, edit) in edits {
      try edit()
      #expect(try course.grades() == ["ana": "waiting*"])
      #expect(
        try course.run("lab gradebook").contains(/ana outdated.*To grade again: lab grade --assignment hw1/))
      #expect(
        try course.run("lab gradebook --export canvas out.csv --assignment hw1", status: 64).contains(
          "1 outdated result"))
      try course.run(EditedClass.grade)
      #expect(try course.grades() == ["ana": "\(maximum)/\(maximum)"])
    }
  }

  @Test(arguments: ["", "--rejudge why && lab gradebook rejudging --apply --reason why"])
  func `An earlier file that can count is graded again, although the download lacks it`(options: String)
    throws
  {
    let course = try EditedClass(settings: "counts: best")
    try course.edit("s/if first is/if False and first is/")
    try course.grade(["ana": .repeatsIDs])
    #expect(try course.grades() == ["ana": "10/10"])
    try course.edit("s/False and //")
    try course.grade(["ana": .repeatsIDs], on: 2, options: options)
    #expect(try course.grades() == ["ana": "0/10"])
  }

  @Test func `A release refuses an outdated result, and a released one changes only in a rejudging`() throws {
    let course = try EditedClass()
    try course.grade(["ana": .largeIDs])
    try course.toggleWrongCheck()
    #expect(try course.run(EditedClass.release, status: 64).contains("nothing was released"))
    try course.run(EditedClass.grade + " && " + EditedClass.release)
    try course.toggleWrongCheck()
    #expect(try course.run(EditedClass.grade + " in1").contains("--rejudge"))
    #expect(try course.grades() == ["ana": "0/10*"] && course.run("lab gradebook").contains("ana 0*"))
    try course.edit("s/points=4/points=14/")
    #expect(try course.grades() == ["ana": "waiting*"])

    #expect(
      try course.run(EditedClass.grade + " --rejudge why && lab gradebook rejudging").contains("0 → 20"))
    #expect(
      try course.run("lab gradebook rejudging --apply --reason why").contains(/need a new release.*--early/))
    #expect(try course.grades() == ["ana": "20/20"])
  }

  @Test func `A release stops if a failure no longer occurs`() throws {
    let course = try EditedClass()
    try course.edit(
      "s/is not event:/is not event or (issued > 10**6 and __import__(\"os\").path.exists(FLAG)):/")
    try course.edit("$a FLAG = \"\(course.term.path("flag"))\"")
    try course.term.write("", to: "flag")
    try course.grade(["ana": .largeIDs])
    #expect(try course.run("rm flag && " + EditedClass.release, status: 70).contains("no longer fails"))
  }

  @Test func `A backup of a class that has moved has its tables`() throws {
    let course = try EditedClass()
    let restored = try Scratch.folder().path
    try course.run("lab gradebook backup one.tgz && tar -xf one.tgz -C \(restored)")
    #expect(try course.run("cd \(restored) && lab gradebook backup two.tgz").contains("class.csv"))
  }
}
