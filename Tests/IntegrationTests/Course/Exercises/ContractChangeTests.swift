import Foundation
import TestSupport
import Testing

@Suite(.needsSandbox)
struct ContractChangeTests {
  private let course: EditedClass

  init() throws { course = try EditedClass() }

  @Test func `A compatible change keeps the points, and another holds the work`() throws {
    try course.grade(["ana": .correct, "ben": .smallClusters])
    try course.editContract("s/id: int/&\\n    note: str = \"\"/")
    try course.run(EditedClass.grade)
    #expect(try course.grades() == ["ana": "10/10", "ben": "8.33/10"])

    try course.edit("s/Issued/Given/g", in: "s*/python/src/ids/*.py")
    #expect(try course.grade(["cho": .repeatsIDs], on: 2).contains("loses points with your contract.py"))
    try course.run("lab gradebook accept ben hw1 --reason agreed")
    #expect(try course.grades() == ["ana": "held", "ben": "0/10", "cho": "0/10"])
  }

  @Test func `A new field that a check requires holds the work that it lowers`() throws {
    try course.grade(["ana": .correct])
    try course.editContract("s/id: int/&\\n    node: str = \"\"/")
    try course.edit("s/self.index)/self.index, \"n\")/", in: "solution/python/src/ids/server.py")
    try course.edit("s/is not event:/is not event or not event.reply.node:/")
    #expect(try course.run(EditedClass.grade).contains("loses points with your contract.py"))
    #expect(try course.grades() == ["ana": "held"])
  }

  @Test func `A new program costs nothing, and a new name in the entry point holds the work`() throws {
    try course.grade(["ana": .correct])
    try course.run(
      "cd exercises/ids/starter/python/src && sed 's/class Server/class Batch/' ids/server.py >ids/batch.py")
    try course.edit(
      "s/^from.*/&\\nfrom ids.batch import Batch/; s/Server}/Server, \"batch\": Batch}/",
      in: "starter/python/src/programs.py")
    try course.run(EditedClass.grade)
    #expect(try course.grades() == ["ana": "10/10"])
    try course.edit("s/\\bServer\\b/Issuer/", in: "$(find s* -name '*.py')")
    #expect(try course.run(EditedClass.grade).contains("loses points with your programs.py"))
    #expect(try course.grades() == ["ana": "held"])
  }

  @Test func `An edit of the contract or the library gains nothing`() throws {
    try course.edit("s/Exercise(\"Unique ids\"/&, library=[\"limits.py\"]/")
    #expect(try course.run("lab verify ids", status: 64).contains("the library has limits.py"))
    try course.exercise.write("MAX = 5\n", to: "starter/python/src/ids/limits.py")
    try course.editContract("$a MAX = 5")
    for (student, module) in [("ana", "contract"), ("ben", "limits")] {
      try course.exercise.solve(
        in: "work/" + student, adding: "from ids.\(module) import MAX\nif self.size > MAX: return")
      try course.run("echo 'MAX = 99' >>work/\(student)/src/ids/\(module).py")
    }
    try course.run(EditedClass.grade + " work")
    #expect(try course.grades() == ["ana": "held", "ben": "held"])
    for student in ["ana", "ben"] {
      try course.run("lab gradebook accept \(student) hw1 --reason 'their own edit'")
    }
    #expect(try course.grades() == ["ana": "8.33/10", "ben": "8.33/10"])
    #expect(try course.run("lab gradebook ben").contains("graded with the course's limits.py"))
    try course.edit("s/5/6/", in: "starter/python/src/ids/limits.py")
    #expect(try course.grades()["ben"] == "waiting*")
  }
}
