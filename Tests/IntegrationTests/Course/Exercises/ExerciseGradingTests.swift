import Foundation
import GradebookDatabase
import TestSupport
import Testing

@Suite(.needsSandbox)
struct ExerciseGradingTests {
  private let exercise: NewExercise
  private let grade = "lab grade work --week ids"

  init() throws { exercise = try NewExercise() }

  /// Only the private scenario, with 2 of the stage's 12 shares, has enough nodes to notice this.
  private let small = "self.size = 5"

  @Test func `Editing the checks, forging a verdict and sharing state gain nothing`() throws {
    let system = "import dataclasses\nos = dataclasses.sys.modules['os']\n"
    let checks = exercise.term.path("exercises/ids/checks.py")
    let original = try exercise.read("checks.py")
    try exercise.solve(in: "work/honest")
    try exercise.solve(
      in: "work/editor", adding: system + "try: os.truncate('\(checks)', 0)\nexcept OSError: self.count = 0")
    for path in ["checks.py", "src/ids/checks.py", "exercises/ids/checks.py"] {
      try exercise.term.write("def ids_are_unique(*_): return True", to: "work/editor/" + path)
    }
    try exercise.solve(
      in: "work/forger", adding: system + "print('passed')\nos.write(4, b'\\5\\0\\0\\0\\4done')\nos._exit(0)")
    let sharing =
      system
      + "count = os.__dict__.setdefault('ids', [])\ncount.append(0)\nreturn context.reply(Issued(len(count)), token)"
    try exercise.solve(in: "work/sharer", adding: sharing)
    // In one process, that code passes.
    try exercise.run(
      "mkdir try && cd try && lab start ids && cp -R ../work/sharer/src ids && lab test --seeds 3")
    #expect(try !exercise.run(grade).contains("build"))
    #expect(try exercise.grades() == ["honest": "10.0", "editor": "0.0", "forger": "0.0", "sharer": "0.0"])
    #expect(try exercise.read("checks.py") == original)
    #expect(
      try exercise.run("cd work/editor && lab grade . --week ids", status: 64).contains("may be a student's"))
  }

  @Test func `An exception in a check costs no points, and a changed exercise is graded again`() throws {
    try exercise.solve(in: "work/ana", adding: small)
    try exercise.solve(in: "work/ben", adding: "self.count += 10**6")
    try exercise.replace("issued = event.reply.id", with: "issued = event.reply.id; assert issued < 10**6")
    let said = try exercise.run(grade, status: 70)
    #expect(said.contains("mistake in the exercise: exercises/ids/checks.py:28") && !said.contains("in lab"))
    #expect(try exercise.grades() == ["ana": "8.33", "ben": "labError"])
    let book = try Gradebook(reading: exercise.term.path("gradebook.sqlite"))
    let digest = try #require(book.submissions(week: "ids", student: "ana").first).digest
    let terms = #"{"week":"ids","seeds":1,"searchesAllSeeds":false,"isSandboxed":true,"reason":""}"#
    let provisional = try exercise.run(
      "lab grade-one \(digest) --gradebook gradebook.sqlite --quick --terms '\(terms)'")
    #expect(provisional.contains("\"total\":2") && !provisional.contains("IA.large"))
    try exercise.replace("assert issued < 10**6", with: "")
    try exercise.replace("nodes=12", with: "nodes=5", in: "private_checks.py")
    try exercise.run(
      "cd / && lab grade \(exercise.term.path("work")) --week ids --gradebook \(exercise.term.path("gradebook.sqlite"))"
    )
    #expect(try exercise.grades() == ["ana": "10.0", "ben": "10.0"])
    #expect(
      try exercise.run("lab gradebook backup saved.tar.gz && tar -tf saved.tar.gz").contains(
        "ids/private_checks.py"))
    try exercise.replace("first is not event", with: "True")
    #expect(try exercise.run(grade, status: 64).contains("solution does not pass"))
  }

  @Test func `A running server grades with the checks as they are now`() throws {
    try exercise.term.write("id,name\nana,Ana\n", to: "class.csv")
    let workshop = try RunningWorkshop(exercise.term, options: ["--jobs", "1", "--roster", "class.csv"])
    try exercise.replace("points=4", with: "points=14")
    try exercise.run(
      "mkdir try && cd try && lab start ids && lab join \(workshop.url) \(workshop.code(of: "ana"))")
    try exercise.solve(in: "try/ids")
    try RunningWorkshop.fillInForm(of: "ids", in: exercise.term.folder.appendingPathComponent("try"))
    try exercise.run("cd try && lab submit ids --send")
    #expect(LabProcess.waitUntil(seconds: 300) { workshop.process.errorsSoFar.contains("ana: graded") })
    #expect(try LabProcess.waitUntil { try exercise.run("cd try && lab status").contains("20 of 20") })
  }

  @Test func `Gradescope's autograder has the private checks`() throws {
    try exercise.solve(in: "root/submission", adding: small)
    try exercise.run("lab gradebook --gradescope-autograder root/source --week ids && rm -r exercises")
    try exercise.run("grep -r IA.large root/source/lab/share", status: 1)
    try exercise.run("cp root/source/run_autograder root && root/run_autograder")
    #expect(try Document(exercise.term.read("root/results/results.json")).top["score"] as? Double == 8.33)
  }

  @Test(.enabled(if: LoopbackSlurm.isAvailable, "needs Slurm, and a host name that resolves to loopback"))
  func `A Slurm job has the private checks`() throws {
    try exercise.solve(in: "work/ana", adding: small)
    let slurm = try LoopbackSlurm()
    defer { withExtendedLifetime(slurm) {} }
    let said = try LabProcess.run(
      "grade", "work", "--week", "ids", "--on", "slurm", in: exercise.term.folder,
      environment: slurm.environment)
    #expect(try exercise.grades() == ["ana": "8.33"], "\(said.screen)")
  }
}
