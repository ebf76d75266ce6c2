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
    let screen = try exercise.run(test, status: 1)
    #expect(screen.contains("No two replies have the same id.") && screen.contains("Issued(id="))
    #expect(screen.ranges(of: "NextId()").count == 2, "\(screen)")
    try exercise.write("msgid \"Ids are unique\"\nmsgstr \"고유한 id\"\n", to: "Messages/ko.po")
    #expect(
      try exercise.run("cd try && lab start ids --language ko && lab replay", status: 1).contains("고유한 id"))
    try exercise.solve(in: "try/ids")
    try exercise.run("cd try && lab replay")
  }

  @Test(arguments: [("'seven'", "a value of another type"), ("'x' * 70_000", "has 70013 bytes")])
  func `A malformed reply fails the student`(value: String, message: String) throws {
    try exercise.solve(in: "try/ids", adding: "return context.reply(Issued(\(value)), token)")
    try exercise.run("sed -i 's/id: int/id: str/' try/ids/src/ids/contract.py")
    #expect(try exercise.run(test + " --shrink-for 0s", status: 1).contains(message))
  }

  @Test(arguments: [
    ("issued = event.reply.id", "issued = event.reply.number", "checks.py:25: AttributeError"),
    ("issued = event.reply.id", "assert False", "checks.py:25: AssertionError"),
    ("issued = event.reply.id", "run.wait(1)", "checks.py:25: RuntimeError: only a script"),
    ("issued = event.reply.id", "return None", "checks.py:20: TypeError"),
    ("run.cut(run.members, run.members)", "while True: run.wait(0)", "Give this loop a deadline"),
  ])
  func `An exception in a check is the author's`(old: String, new: String, message: String) throws {
    try exercise.solve(in: "try/ids")
    try exercise.replace(old, with: new)
    let said = try exercise.run(test + " --seeds 1", status: 70)
    #expect(said.contains(message) && said.contains("costs no points"))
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
