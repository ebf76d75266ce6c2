import Foundation
import TestSupport
import Testing

/// The one path through the whole product that the basic tests have. It needs no sandbox.
struct StartToGradeTests {
  @Test func `Unfinished work earns a part of the points, and the solution earns all`() throws {
    let student = Term(in: try Scratch.folder())
    let instructor = try Term(settings: "weeks: {week0: {seeds: 3}}", roster: "id,name\nana,Ana\nbo,Bo\n")
    func handIn(as name: String) throws {
      try student.lab("submit")
      try instructor.write(
        Data(contentsOf: student.folder.appendingPathComponent("week0-submission.tar.gz")),
        to: "in/\(name).tar.gz")
    }
    let solutions = LabProcess.repository.path + "/Solutions"

    try student.lab("start week0 --python")
    try student.write("## Collaborators\nnone\n## Tools used\nnone\n## Hours\n1\n", to: "week0/SUBMISSION.md")
    #expect(try student.lab("next").contains("✘ 0A.echo: not implemented yet"))
    try student.shell(
      "cd week0 && GIT_CEILING_DIRECTORIES=\"$OLDPWD\" git apply '\(solutions)'/Steps/python/0A/*")
    #expect(try student.lab("test --seeds 3", status: 1).contains("1 of 5 points"))
    try handIn(as: "ana")

    try student.shell("cp -R '\(solutions)/Python/week0-lost-reply/src' week0")
    #expect(try student.lab("test --seeds 3").contains("5 of 5 points"))
    try handIn(as: "bo")

    try FixedSeeds.installKeys(in: instructor.folder)
    try instructor.lab("grade in --week week0 --unsandboxed")
    #expect(try instructor.points(in: "week0") == ["ana": "1", "bo": "5"])
  }
}
