import Foundation
import TestSupport
import Testing

/// `lab test` must not pass what fails in the grader, where every boot has a new process.
struct FreshBootTests {
  private let exercise: NewExercise
  private let test = "cd try && lab test IA.crashes --shrink-for 0s"

  init() throws {
    exercise = try NewExercise()
    try exercise.run("mkdir try && cd try && lab start ids")
    try RunningWorkshop.fillInForm(of: "ids", in: exercise.term.folder.appendingPathComponent("try"))
  }

  /// A solution that persists `saved(self.count)`, and reads its first element back.
  private func solve(_ definitions: String, loading load: String = "disk.get('count', [0])[0]") throws {
    let code = try exercise.read(NewExercise.solution).replacing("disk.get(\"count\", 0)", with: load)
      .replacing("\"count\", self.count", with: "\"count\", saved(self.count)")
    try exercise.term.write(
      code + "from collections import namedtuple\n" + definitions, to: "try/ids/" + NewExercise.server)
  }

  @Test(.needsSandbox) func `A class under another name than its own passes everywhere`() throws {
    try solve("saved = namedtuple('State', 'count')")
    #expect(
      try exercise.run(test + " --seeds 20 && lab submit ids --check").contains(
        "IA 3 of the 3 scenarios tried pass as the grader runs them"))
    try exercise.run("mkdir in && cp try/ids-submission.tar.gz in/ana.tar.gz && lab grade in --week ids")
    #expect(try exercise.grades() == ["ana": "10.0"])
  }

  @Test func `A class that no other process can find fails at once`() throws {
    try solve("def saved(count): return namedtuple('State', 'count')(count)")
    #expect(try exercise.run(test + " --quick", status: 1).contains("cannot find the class State"))
  }

  @Test func `A value that only its own process can read fails every kind of test`() throws {
    try solve(
      "def known(): return cache.__dict__\nimport dataclasses as cache\n"
        + "def saved(count): return [known().setdefault('seen', 1) * count]",
      loading: "disk.get('count', [0])[0] * known().get('seen', 0)")
    try exercise.run(test + " --quick")
    #expect(try exercise.run(test + " --seeds 20", status: 1).contains("every boot has a new process"))
    try exercise.run("cd try && lab replay", status: 1)
    #expect(
      try exercise.run(test + " --apart --seeds 3", status: 1).contains(/No two replies.*--seeds 1 --apart/))
    #expect(try exercise.run("cd try && lab replay", status: 1).contains("still fails"))
    // The check draws its own seed. Two restarts that are each followed by a reply repeat an id in every seed.
    let call = "run.call(node, NextId(), within_ms=1000)"
    let callAfterRestart = "run.crash(node); run.restart(node); " + call
    try exercise.replace(call, with: callAfterRestart + "; " + callAfterRestart)
    #expect(
      try exercise.run("cd try && lab submit ids --check", status: 1).contains(
        "but not as the grader runs it"))
  }
}
