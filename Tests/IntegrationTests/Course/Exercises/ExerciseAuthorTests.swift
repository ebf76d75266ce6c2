import Foundation
import TestSupport
import Testing

struct ExerciseAuthorTests {
  private let verify = "lab verify ids --seed 1 --seeds 2"

  @Test func `A new exercise is sound in both languages, also with Windows line ends`() throws {
    let exercise = try NewExercise(options: "--swift")
    for path in [
      "checks.py", "README.md", "steps.tsv", "mutants/python/replies-first.patch", NewExercise.solution,
      "shortcuts/python/counts-in-memory.patch",
    ] {
      try exercise.write("\u{FEFF}" + exercise.read(path).replacing("\n", with: "\r\n"), to: path)
    }
    let said = try exercise.run("lab verify ids --seed 1")
    #expect(said.contains("ids in Swift") && said.contains("replies-first fails IA.crashes"))
    #expect(said.contains("ids is sound") && !said.contains("! "), "\(said)")
    #expect(said.contains("counts-in-memory keeps at most 4 of 12 in IA"))
    #expect(try exercise.run("lab new ids --exercise", status: 64).contains("nothing was written"))
    for name in ["week1", "ga", "queue", "My_Topic"] {
      try exercise.run("lab new \(name) --exercise", status: 64)
    }
    #expect(try exercise.run("ls exercises") == "ids")
  }

  @Test func `An author's steps are verified, and each wrong patch is named`() throws {
    let exercise = try NewExercise()
    let verify = "lab verify ids --steps --quick --seed 1"
    #expect(try exercise.run(verify).contains("✔ IA in Python, steps: 2"))
    #expect(try exercise.run(verify + " --design reference", status: 64).contains("of ids has none"))
    let rows = try exercise.read("steps.tsv")
    try exercise.write(rows.replacing("partitions", with: "partitions rewrites:ZZ"), to: "steps.tsv")
    #expect(try exercise.run(verify, status: 1).contains("step 1 has rewrites:ZZ"))
    try exercise.write("IA\tall\tIA.partitions\nIA\tall\tIA.partitions\n", to: "steps.tsv")
    let weak = try exercise.run(verify, status: 1)
    #expect(weak.contains("step 2 passes before its patch") && weak.contains("passes with 02-not-restored"))
    try exercise.write(rows, to: "steps.tsv")

    let first = "steps/python/IA/01-own-ids.patch"
    try exercise.replace("self.count * self.size + self.index", with: "self.count", in: first)
    #expect(try exercise.run(verify, status: 64).contains(/02-survive-a-crash.patch:\d+: this hunk fits 0/))
    try exercise.run("rm -r exercises/ids/step-mutants exercises/ids/steps/python/IA/02*")
    #expect(try exercise.run(verify, status: 64).contains("It has: 01-own-ids.patch"))
    try exercise.write("IA\tall\tIA.partitions\n", to: "steps.tsv")
    let wrong = try exercise.run(verify, status: 1)
    #expect(
      wrong.contains("step 1 fails after step 1") && wrong.contains("step 1 has no mutant in exercises/ids/"))
  }

  @Test func `Each way of being unsound is reported`() throws {
    let exercise = try NewExercise()
    try exercise.replace("if first is not event:", with: "if False:")
    try exercise.replace(
      "run.cut(run.members, run.members)", with: "import random; run.wait(random.randint(1, 600_000))")
    try exercise.solve(in: "exercises/ids/starter/python")
    try exercise.replace("### 2.", with: "###", in: "README.md")
    try exercise.write(exercise.read("steps.tsv") + "IB\tall\tIA\n", to: "steps.tsv")
    let said = try exercise.run(verify, status: 1)
    for text in [
      "does not repeat", "the starter passes IA.crashes", "no step 2", "steps.tsv:3: there is no stage IB",
      "no check notices the mutant replies-first",
      "counts-in-memory keeps 12 of 12 in IA, but may keep only 4",
    ] {
      #expect(said.contains(text))
    }
    #expect(try exercise.run(verify + " --generate 4", status: 1).contains("✘"))
  }

  @Test(arguments: [
    ("minutes=20)", "minutes=20", "checks.py:9: SyntaxError"),
    ("[\"crash\"]", "[\"crush\"]", "but got 'crush'"),
    ("points=4", "points=0.5", "points must be a whole number"),
    ("\"Ids are unique\"", "\"Ids are unique\", only=['IB']", "has no scenario IB"),
    ("@server.goal(", "@server.invariant(", "needs a goal or a script"),
    ("from labchecks", "import private_checks\nfrom labchecks", "checks.py:3: ModuleNotFoundError"),
  ])
  func `A wrong declaration is named, and stops no other work`(old: String, new: String, message: String)
    throws
  {
    let exercise = try NewExercise()
    try exercise.replace(old, with: new)
    #expect(try exercise.run(verify, status: 64).contains(message))
    #expect(try exercise.run("lab gradebook assignments").contains("the exercise ids cannot run"))
  }

  @Test func `An edit of the manifest changes no points`() throws {
    let exercise = try NewExercise()
    try exercise.replace("\"points\":4", with: "\"points\":44", in: "manifest.json")
    #expect(try exercise.run("lab gradebook assignments").contains("ids – 10 "))
    let page = try exercise.run("lab read IA-reference")
    #expect(page.contains("Points: 4.") && page.contains("No two replies") && !page.contains("IA.large"))
  }

  @Test func `Students get the listed exercises, and nothing private`() throws {
    let exercise = try NewExercise()
    for path in ["notes.md", "_answers.py", "starter/python/src/ids/server.py~"] {
      try exercise.write("IA.large", to: path)
    }
    try exercise.write("IA.large", to: "Messages/ko.po.save")
    try exercise.write("a,b", to: "starter/python/data.csv")
    try exercise.write(
      """
      # IA.large
      msgid "a larger cluster"
      msgstr "IA.large"
      msgid "No two replies have the same id."
      msgstr "public"
      msgid "{0} issued the id {1}, which {2} had issued before."
      msgstr "public"
      """, to: "Messages/ko.po")
    #expect(
      try exercise.run("lab new draft --exercise && \(LabProcess.withFastCompression)lab package").contains(
        "draft is left out"))
    #expect(
      try exercise.run(verify, status: 5).contains("unknown kinds: exercises/ids/starter/python/data.csv"))
    let home = try Scratch.folder().path
    try exercise.run("tar -xf lab.tar.gz -C \(home)")
    try exercise.run(
      "grep -rE 'IA.large|DA.crashes|self.count \\* self.size' \(home)/lab/share/lab/exercises", status: 1)
    #expect(try exercise.run("grep -c public \(home)/lab/share/lab/exercises/ids/Messages/ko.po") == "2")
    let said = try exercise.run(
      "mkdir \(home)/course && cd \(home)/course && ../lab/bin/lab start ids && ../lab/bin/lab next IA")
    #expect(said.contains("Give each node its own ids"))
  }

  @Test func `A copy of a secret is not packaged, under any name`() throws {
    let exercise = try NewExercise()
    let solution = try exercise.read(NewExercise.solution)
    let privateChecks =
      try exercise.read("private_checks.py")
      + "server.scenario('IA.calm', 'calm', points=1, seeds=1)\nserver.scenario('IA.late', 'late', points=1, seeds=1)\n"
    try exercise.write(privateChecks, to: "private_checks.py")
    let copies = [
      "starter/python/src/ids/server.py.save": solution,
      "starter/python/src/ids/older.py": solution.replacing("+= 1", with: "+= 2"),
      "Handout/notes.md": solution.replacing("\n", with: "\r\n"),
      "Hints/extra.txt": privateChecks,
      "starter/python/older.py": privateChecks.replacing("nodes=12", with: "nodes=9"),
    ]
    for (path, text) in copies { try exercise.write(text, to: path) }
    for (command, status) in [("lab package --wheel", 64), ("lab package --site site", 64), (verify, 1)] {
      let said = try exercise.run(command, status: Int32(status))
      #expect(copies.keys.allSatisfy { said.contains($0 + " has the content of") }, "\(said)")
    }
    try exercise.run("ls *.whl || ls site", status: 2)
  }

  @Test func `A program outside the literal PROGRAMS is explained`() throws {
    let exercise = try NewExercise()
    try exercise.replace(
      "Server}", with: "Server}\nPROGRAMS['batch'] = Server", in: "starter/python/src/programs.py")
    try exercise.replace("program(\"server\"", with: "program(\"batch\"")
    try exercise.solve(in: "work/ana")
    #expect(
      try exercise.run(verify, status: 64).contains(
        /checks.py:11: \S+programs.py has no program "batch".*PROGRAMS must be one literal/))
    #expect(
      try exercise.run("lab grade work --week ids --unsandboxed", status: 64).contains(
        "PROGRAMS must be one literal"))
  }

  @Test func `A project and an assignment keep the name of an exercise that lab brings`() throws {
    let project = try NewProject("gossip", isPython: true)
    #expect(try project.results(seeds: 1)["chaos"]?.outcome == "passed")
    #expect(try !project.lab("status").screen.contains("Reliable broadcast"))
    let term = try Term(settings: "assignments: {gossip: {points: 7}}")
    #expect(try LabProcess.run("gradebook", "assignments", in: term.folder).output.contains(/gossip.* 7/))
  }
}
