import Foundation
import TestSupport
import Testing

struct ExerciseStudentTests {
  private let exercise: NewExercise
  private let test = "cd try && lab test IA.crashes"

  init() throws {
    exercise = try NewExercise()
    try exercise.run("mkdir try && cd try && lab start ids")
  }

  @Test func `A failure is shrunk, explained, translated and replayed`() throws {
    try exercise.solve(in: "try/ids", adding: "self.count = 0")
    let screen = try exercise.run("cd try && lab test IA.partitions", status: 1)
    #expect(screen.contains("No two replies have the same id.") && screen.contains("Issued(id="))
    #expect(screen.ranges(of: "NextId()").count == 2, "\(screen)")
    try exercise.write("msgid \"Ids are unique\"\nmsgstr \"고유한 id\"\n", to: "Messages/ko.po")
    #expect(
      try exercise.run("cd try && lab start ids --language ko && lab replay", status: 1).contains("고유한 id"))
    try exercise.solve(in: "try/ids")
    try exercise.run("cd try && lab replay")
  }

  @Test func `An unedited contract follows the course, and an edited one runs with a warning`() throws {
    let copy = "try/ids/src/ids/contract.py"
    try exercise.solve(in: "try/ids")
    try exercise.run("sed -i 's/$/\\r/' " + copy)
    try exercise.replace("id: int", with: "id: int\n    note: str = ''", in: NewExercise.contract)
    #expect(try exercise.run(test + " --quick").contains("updated ids/src/ids/contract.py"))

    try exercise.run("echo '# mine' >>" + copy)
    try RunningWorkshop.fillInForm(of: "ids", in: exercise.term.folder.appendingPathComponent("try"))
    for line in [test + " --quick", "cd try && lab submit ids"] {
      #expect(try exercise.run(line).contains(/contract.py is edited or out of date.*lab start ids --update/))
    }
    for _ in 1...2 { #expect(try exercise.run("cd try && lab start ids --update").contains("- # mine")) }
    #expect(try exercise.term.read(copy).contains("# mine"))
  }

  @Test(arguments: ["true", "rm exercises/ids/manifest.json"])
  func `A test of a broken exercise ends with its mistake`(preparation: String) throws {
    try exercise.replace("minutes=20)", with: "minutes=20")
    #expect(try exercise.run(preparation + " && " + test, status: 64).hasSuffix("was never closed"))
  }

  @Test(arguments: [("'seven'", "a value of another type"), ("'x' * 70_000", "has 70013 bytes")])
  func `A malformed reply fails the student`(value: String, message: String) throws {
    try exercise.solve(in: "try/ids", adding: "return context.reply(Issued(\(value)), token)")
    // An edited contract would be replaced, so the node gets one of its own.
    try exercise.run(
      "cd try/ids/src/ids && sed 's/id: int/id: str/' contract.py >own.py && sed -i s/ids.contract/ids.own/ server.py"
    )
    #expect(try exercise.run(test + " --shrink-for 0s", status: 1).contains(message))
  }

  @Test(arguments: [
    ("issued = event.reply.id", "issued = event.reply.number", "checks.py:28: AttributeError"),
    ("issued = event.reply.id", "assert False", "checks.py:28: AssertionError"),
    ("issued = event.reply.id", "run.wait(1)", "checks.py:28: RuntimeError: only a script"),
    ("issued = event.reply.id", "return None", "checks.py:23: TypeError"),
    ("run.cut(run.members, run.members)", "while True: run.wait(0)", "Give this loop a deadline"),
  ])
  func `An exception in a check is the author's`(old: String, new: String, message: String) throws {
    try exercise.solve(in: "try/ids")
    try exercise.replace(old, with: new)
    let said = try exercise.run(test + " --seeds 1", status: 70)
    #expect(said.contains(message) && said.contains("costs no points"))
    #expect(said.contains("mistake in the exercise") && !said.contains("error in lab"))
  }

  @Test func `A provided node carries the student's values, and accepts only the contract's messages`() throws
  {
    try exercise.replace(
      "class ServerNode(ExerciseNode,",
      with:
        "from typing import Any\n@dataclass\nclass Draw:\n    note: Any\n    number: int = 0\nclass ServerNode(ExerciseNode, messages=[Draw],",
      in: "starter/python/src/ids/contract.py")
    try exercise.write(
      """
      from ids.contract import *
      class Sequencer(ExerciseNode, messages=[Draw]):
          def __init__(self, node_id, members): self.count = 0
          def start(self, disk, context): pass
          def receive(self, message, sender, context):
              self.count += 1
              context.send(Draw(message.note, self.count), sender)
      """, to: "provided.py")
    try exercise.replace(
      "ServerNode)", with: "ServerNode, provided={'sequencer': __import__('provided').Sequencer})")
    try exercise.replace(
      "pass", with: "context.reply(Issued(message.number), message.note)", in: NewExercise.solution)
    try exercise.solve(
      in: "try/ids", adding: "from ids.contract import Draw\nreturn context.send(Draw(token), 'n1')")
    try exercise.run(test + " --seeds 20 && lab test IA.crashes --seeds 2 --apart")
    try exercise.solve(in: "try/ids", adding: "return context.send('draw', 'n1')")
    #expect(try exercise.run(test, status: 1).contains("allows only Draw"))
  }
}
