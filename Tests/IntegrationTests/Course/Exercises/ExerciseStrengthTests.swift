import Foundation
import TestSupport
import Testing

/// `lab verify` must say where an exercise's checks are weak, and whose mistake a failure is.
struct ExerciseStrengthTests {
  private let exercise: NewExercise
  private let verify = "lab verify ids --seed 1 --seeds 2"

  init() throws { exercise = try NewExercise() }

  private func addMutant(_ name: String, _ statement: String, header: String = "") throws {
    try exercise.write(
      """
      \(header)
      --- a/src/ids/server.py
      +++ b/src/ids/server.py
      @@ -18,1 +18,2 @@
      +        \(statement)
               self.count += 1

      """, to: "mutants/python/\(name).patch")
  }

  @Test func `Each weakness gets a warning, and the exit code says undecided`() throws {
    try exercise.run("cd exercises/ids && rm -r mutants shortcuts && cp Hints/IA.md Hints/IC.md")
    try exercise.replace("Exercise(\"Unique ids\", outage_ms=120_000)", with: "Exercise(\"Leases\")")
    #expect(try exercise.run(verify, status: 64).contains("Add outage_ms"))
    try exercise.replace("Exercise(\"Leases\"", with: "Exercise(\"Leases\", outage_ms=0")
    try addMutant("typo", "contxt.persist('count', 0)")
    try addMutant("rare", "if self.size == 4: self.size = 0", header: "Stages: IB")
    try exercise.write(
      exercise.read("checks.py") + """
        exercise.stage("IB", "More", minutes=1)
        server.scenario("IB.few", "few seeds", points=1, seeds=3, nodes=[3, 4])
        """, to: "checks.py")
    try exercise.write(exercise.read("README.md") + "\n## IB More\n", to: "README.md")
    let said = try exercise.run(verify, status: 5)
    for text in [
      "no check caught the mutant typo", "the mutant rare fails only", "IA has no shortcut",
      "no mutant or shortcut broke \"Ids are available\"", "there is no stage IC",
      "Hints/IA.md:3: this is still the template's hint", "partial run left out: the seeds beyond",
    ] {
      #expect(said.contains(text), "\(text) is missing in: \(said)")
    }
    #expect(said.contains(/checks.py:\d+: no mutant/) && !said.contains("broke \"Ids are unique\""))
    #expect(!said.contains("sound") && !said.contains("✔ typo"))

    let part = try exercise.run(verify + " --scenarios IA.partitions", status: 5)
    #expect(
      part.contains("4 of 4 points") && part.contains("left out: IA.crashes, IA.large, IB.few; all mutants"))
    let mutants = try exercise.run("lab verify ids --mutants --scenarios IA.crashes")
    #expect(mutants.contains("no check caught the mutant typo") && !mutants.contains("rare"))
  }

  @Test func `Mistakes in patches and steps are listed before anything runs`() throws {
    try exercise.replace("self.count += 1", with: "self.count = self.count + 1", in: NewExercise.solution)
    try exercise.replace("\t", with: " ", in: "steps.tsv")
    try exercise.write(
      "Caught by: IA.calm\n" + exercise.read("mutants/python/replies-first.patch"),
      to: "mutants/python/replies-first.patch")
    let said = try exercise.run(verify, status: 64)
    for place in [
      "ids/steps.tsv:1:", "only-first-node.patch:5:", "replies-first.patch:1:", "in-memory.patch:5:",
    ] {
      #expect(said.contains(place), "\(place) is missing in: \(said)")
    }
    #expect(!said.contains("in Python"))
  }

  @Test func `A global variable in the checks is not blamed on the solution`() throws {
    try exercise.replace("run.memory.setdefault", with: "seen.setdefault")
    try exercise.write("seen = {}\n" + exercise.read("checks.py"), to: "checks.py")
    let said = try exercise.run(verify + "0", status: 1)
    #expect(said.contains("ids/checks.py:1: the checks keep `seen`") && !said.contains("solution must pass"))
  }

  @Test func `Only a scenario with an outage finds a bug that takes minutes`() throws {
    try exercise.run("mkdir try && cd try && lab start ids && rm -r ../exercises/ids/Hints")
    try exercise.solve(in: "try/ids", adding: "if context.uptime_ms > 100_000: self.count = 0")
    let test = "cd try && lab test IA.partitions --seed 1 --seeds 20 --shrink-for 0s"
    let screen = try exercise.run(test, status: 1)
    #expect(screen.contains("lab replay shows the failing run.") && !screen.contains("lab hint"))
    try exercise.replace(", outage_ms=120_000", with: "")
    try exercise.run(test)
  }

  @Test func `Sixteen seeds reach the end of a range, and find a bug behind a cap`() throws {
    try exercise.run("mkdir try && cd try && lab start ids")
    try exercise.solve(in: "try/ids", adding: "self.count %= 290")
    let test = "cd try && lab test IA.crashes --seed 1 --seeds 16 --shrink-for 0s"
    #expect(try exercise.run(test, status: 1).contains("--seed 0xffffff"))
    try exercise.replace("high=300", with: "high=3")
    try exercise.run(test)
    try exercise.replace("usual=0", with: "usual=4")
    #expect(try exercise.run(test, status: 70).contains("usual must be a whole number from 0 to 3, not 4"))
  }

  @Test func `A mutant that every seed with an extreme catches is not called rare`() throws {
    try addMutant("capped", "self.count %= 290")
    try exercise.replace("points=6,", with: "points=6, seeds=16,")
    let said = try exercise.run("lab verify ids --mutants --only capped --scenarios IA.crashes --seed 1")
    #expect(said.contains("every mutant is caught") && !said.contains("fails only"), "\(said)")
  }

  @Test func `A script sets a wall clock, until the script ends`() throws {
    try exercise.write(
      exercise.read("checks.py") + """
        clock = exercise.program("server", ServerNode)
        clock.scenario("IA.clock", "a clock jumps", points=1, seeds=1, rounds=0, clients=0)
        @clock.script("Jump")
        def jump(run):
            "The clock goes back."
            before = run.call("n1", NextId()).id
            run.set_clock("n1", -7_200_000)
            run.memory["before"] = before
            return round((run.call("n1", NextId()).id - before) / 1000) == -7200
        @clock.goal("Return")
        def back(run):
            "The clock is right again."
            return run.call("n1", NextId()).id > run.memory["before"]
        """, to: "checks.py")
    try exercise.run("mkdir try && cd try && lab start ids")
    try exercise.solve(in: "try/ids", adding: "return context.reply(Issued(int(context.wall_ms)), token)")
    try exercise.run("cd try && lab test IA.clock")
  }

  @Test func `A mutant must keep the points that it states`() throws {
    let mistake = "if self.count == 1: self.count = 0"
    let verify = "lab verify ids --shortcuts --only repeats --seed 1"
    try addMutant("repeats", mistake, header: "Keeps at least: IA 1")
    #expect(try exercise.run(verify, status: 1).contains("but must keep at least 1"))
    try addMutant("repeats", "self.count %= 290", header: "Keeps at least: IA 4")
    #expect(try exercise.run(verify).contains("repeats keeps at least 4 of"))
  }

  @Test func `A failure that changed checks do not repeat is searched again, and never called fixed`() throws
  {
    try exercise.run("mkdir try && cd try && lab start ids")
    try exercise.solve(in: "try/ids", adding: "self.count %= 290")
    try exercise.run("cd try && lab test IA.crashes --seed 1 --shrink-for 0s", status: 1)
    let replay = "cd try && lab replay 1"
    try exercise.replace("# What a client sends next.", with: "# The next request.")
    #expect(try exercise.run(replay, status: 1).contains("still fails"))

    // With this range, the recorded seed issues no ids, and some others issue enough.
    try exercise.replace("range(run.quantity(", with: "range(-run.quantity(")
    try exercise.replace("low=0, high=300", with: "low=-300, high=0")
    let found = try exercise.run(replay, status: 1)
    #expect(found.contains("Searching IA.crashes again") && found.contains("IA.crashes failed"), "\(found)")

    try exercise.replace("low=-300", with: "low=-3")
    let missed = try exercise.run(replay, status: 5)
    #expect(missed.contains("this is the code that had failure 1") && !missed.contains("passes now"))
    try exercise.solve(in: "try/ids")
    #expect(try !exercise.run(replay).contains("passes now"))
  }

  @Test func `With retries, a server that stores nothing is not linearizable`() throws {
    try exercise.replace("ServerNode)", with: "ServerNode, retries=True)")
    try exercise.replace(
      "Asks for a new id.\"\"\"", with: "\"\"\"\n    value: int = 0", in: NewExercise.contract)
    try exercise.replace("    return NextId()", with: "    return NextId(client.choice([0, client.unique]))")
    try exercise.write(
      exercise.read("checks.py") + """
        from labchecks import history
        @server.check_linearizability
        def entry(request, reply):
            return history.ok([history.write("x", request.value) if request.value else history.read("x", None)])
        """, to: "checks.py")
    let said = try exercise.run(verify + " --scenarios IA.partitions", status: 1)
    #expect(said.contains("Linearizability") && said.contains("two clients sent equal requests"), "\(said)")
  }
}
