import Foundation
import TestSupport
import Testing

/// What a student is told about mistakes in their files, timers and disk, and how they undo them.
struct StudentMistakeTests {
  private let exercise: NewExercise
  private let server = "try/ids/" + NewExercise.server

  init() throws {
    exercise = try NewExercise()
    try exercise.run("rm exercises/ids/private_checks.py && mkdir try && cd try && lab start ids")
    try exercise.solve(in: "try/ids")
  }

  @discardableResult
  private func run(_ line: String, status: Int32 = 0, sourceLocation: SourceLocation = #_sourceLocation)
    throws -> String
  {
    try exercise.run("cd try/ids; " + line, status: status, sourceLocation: sourceLocation)
  }

  @Test(arguments: ["ids", "week0"])
  func `lab test uses the course's entry point, as the grader does`(unit: String) throws {
    let package = unit == "ids" ? "ids" : "cafe"
    let solution =
      unit == "ids"
      ? "../../exercises/ids/solution/python"
      : LabProcess.repository.path + "/Solutions/Python/week0-lost-reply"
    try run(
      """
      set -e; lab start \(unit) --python; cd ../\(unit); lab restore --starter
      cp '\(solution)/src/\(package)/server.py' src/\(package)/mine.py
      sed -i 's/\(package)\\.server /\(package).mine /' src/programs.py
      """)
    let said = try run("cd ../\(unit) && lab test --quick", status: 1)
    #expect(said.contains("not implemented") && said.contains("programs.py is edited"), "\(said)")
    #expect(!said.contains("mine.py"))
  }

  @Test func `A misspelt disk key is named, and integers keep their digits`() throws {
    try run("sed -i 's/disk.get(\"count\", 0)/disk.get(\"Count\", 12345678901)/' \(NewExercise.server)")
    let said = try run("lab test IA.crashes --seed 1", status: 1)
    #expect(said.contains("looked in vain for \"Count\", and did not read \"count\" on the disk"), "\(said)")
    #expect(
      said.contains(/count: \d{11}/) && said.contains("A failure in IA.crashes: Ids are unique"), "\(said)")
  }

  @Test func `A timer's history shows its resets, and a long history is folded`() throws {
    try exercise.solve(
      in: "try/ids",
      adding: """
        context.set_timer("retry", 10**7)
        for line in range(50): print(line)
        if self.count == 20: self.count = 0
        """)
    try exercise.replace(
      "run.call(node, NextId(), within_ms=1000)", with: "[run.call(node, NextId()) for _ in range(30)]")
    try run("lab test IA.partitions --seed 1 --seeds 1 --shrink-for 0s", status: 1)
    let timer = try run("lab replay --field retry", status: 1)
    #expect(
      timer.contains("resets the running timer")
        && timer.contains(/reset \d+ times, last at \S*server.py:\d+/), "\(timer)")
    let folded = try run("lab replay --field count", status: 1)
    #expect(
      try folded.contains("more events")
        && !run("lab replay --field count --unfold", status: 1).contains("more events"))
    let event = try #require(folded.firstMatch(of: /--at (\d+)/)).1
    #expect(try run("lab replay --at \(event)", status: 1).contains("38 more printed lines"))
  }

  @Test func `A disk key does not hide the elements that have its name`() throws {
    try exercise.solve(
      in: "try/ids",
      adding: """
        self.seen = {"latest": self.count}
        context.persist("latest", self.count)
        self.count = 0
        """)
    try run("lab test IA.partitions --seed 1 --seeds 1 --shrink-for 0s", status: 1)
    let history = try run("lab replay --field latest", status: 1)
    #expect(history.contains("seen['latest']") && history.contains("on the disk"), "\(history)")
  }

  @Test func `A crash in a stage that has passed shows no step, and restoring brings the pass back`() throws {
    try run("lab next IA")
    try exercise.solve(in: "try/ids", adding: "raise KeyError")
    let said = try run("lab next IA")
    #expect(
      said.contains("KeyError") && said.contains("passed on earlier code") && !said.contains("step"),
      "\(said)")
    #expect(try run("lab").contains("which passed on earlier code"))
    #expect(try run("lab restore && lab status").contains(/10\/10 +passed +\d runs/))
  }

  @Test func `A pass still counts after an editor has changed the contract's line endings`() throws {
    try run("lab next IA && sed -i 's/$/\\r/' src/ids/contract.py")
    #expect(try run("lab status").contains(/10\/10 +passed +1 run/))
  }

  @Test func `lab submit names a stage that has failed on this code, or was not tested on it`() throws {
    try RunningWorkshop.fillInForm(of: "ids", in: exercise.term.folder.appendingPathComponent("try"))
    #expect(try !run("lab next IA && lab submit").contains("this code"))
    try exercise.solve(in: "try/ids", adding: "self.count = 0")
    #expect(try run("lab submit").contains("IA has no full test of this code"))
    #expect(try run("lab test IA; lab submit").contains("IA has failed a test of this code"))
  }

  @Test func `lab next takes a language for one command`() throws {
    #expect(try run("lab next IA --language ko").contains(/\p{Script=Hangul}/))
    #expect(try !run("lab next IA").contains(/\p{Script=Hangul}/))
  }

  @Test func `One file, or the starter, is restored`() throws {
    let solved = try exercise.term.read(server)
    try run(
      "lab next IA && echo '# newer' >>\(NewExercise.server) && echo 'x = 1' >src/ids/more.py && lab next IA")
    #expect(try run("lab restore --list").contains("changed more.py, server.py"))
    try run(
      "rm \(NewExercise.server) && echo 'x = 2' >src/ids/more.py && cd .. && lab restore ids/\(NewExercise.server)"
    )
    #expect(try exercise.term.read(server) == solved + "# newer\n")
    try run("cd src/ids && lab restore 1 server.py && grep -q 'x = 2' more.py")
    #expect(try exercise.term.read(server) == solved)
    #expect(try run("lab restore 1 src/ids/sever.py", status: 64).contains("sever.py is not in version 1"))
    #expect(try run("lab restore src/ids/sever.py", status: 64).contains("no stored version has the file"))
    try run(
      "lab restore --starter \(NewExercise.server) && grep -q NotImplementedError \(NewExercise.server) && ls src/ids/more.py"
    )
    try run("lab restore --starter && ! ls src/ids/more.py")
  }

  @Test func `An interrupted restore is reported, and the next one removes its drafts`() throws {
    try run(
      """
      lab next IA && touch src/ids/.gone.py.restoring
      echo '{"undo": 1, "written": ["src/ids/gone.py"], "removed": []}' >../.lab/restoring-ids.json
      """)
    #expect(try run("lab status").contains("lab restore was interrupted"))
    #expect(try !run("lab restore && ls -A src/ids && lab status").contains(/\.restoring|interrupted/))
  }

  @Test func `A link and a file that is too large are named`() throws {
    try run(
      "lab next IA && mv \(NewExercise.server) ../kept.py && ln -s ../../../kept.py \(NewExercise.server)")
    #expect(try run("lab test --quick; true").contains("server.py is a symbolic link"))
    let said = try run("head -c 5000000 /dev/zero >src/ids/large.py && lab restore", status: 64)
    #expect(said.contains("The largest file is src/ids/large.py"))
  }

  @Test func `A listing shows a list after +=, and a view of an OrderedDict`() throws {
    try exercise.solve(
      in: "try/ids",
      adding: """
        from collections import OrderedDict
        self.items = [1]
        self.items += [2]
        pairs = OrderedDict(a=1).items()
        self.count = 0
        """)
    try run("lab test IA.partitions --seed 1", status: 1)
    let event = try #require(try run("lab replay --field count", status: 1).firstMatch(of: /--at (\d+)/)).1
    let said = try run("lab replay --at \(event) --unfold", status: 1)
    #expect(said.contains("self.items += [2] → [1, 2]") && said.contains("[('a', 1)]"), "\(said)")
  }
}
