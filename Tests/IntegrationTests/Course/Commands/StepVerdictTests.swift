import Builds
import CourseFolder
import Curriculum
import Foundation
import LabKit
import Languages
import Runner
import SharedRecords
import StudentCommands
import Synchronization
import TestSupport
import Testing
import Weeks

/// What `lab next` calls passed, and where it sends the student.
struct StepVerdictTests {
  private let student: Term

  init() throws { student = Term(in: try Scratch.folder()) }

  private func suite(of stage: String) throws -> Suite {
    let suite = try #require(Suites.all.first { $0.stages.contains { $0.id == stage } })
    return Course(folder: student.folder).asStarted(suite)
  }

  /// Replaces a week's code with that after some steps of a stage, and with one step's mutant.
  private func write(_ stage: String, steps: Int, mutant: Int? = nil) throws {
    let suite = try suite(of: stage)
    var files = try Starter(suite).files.reduce(into: [:]) { $0[$1.name] = $1.contents }.filter {
      $0.key.hasPrefix("src/")
    }
    func patches(_ kind: String, _ id: String) throws -> [UnifiedPatch] {
      let folder = LabProcess.repository.appendingPathComponent("Solutions/\(kind)/python/\(id)")
      return try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted().map {
        try UnifiedPatch(file: folder.appendingPathComponent($0))
      }
    }
    let earlier = try suite.stages.prefix { $0.id != stage }.flatMap { try patches("Steps", $0.id) }
    let mistakes = try mutant.map { [try patches("StepMutants", stage)[$0 - 1]] } ?? []
    for patch in try earlier + patches("Steps", stage).prefix(steps) + mistakes {
      try patch.apply(to: &files)
    }
    for (path, content) in files { try student.write(content, to: "\(suite.week)/\(path)") }
  }

  private func start(_ units: String...) throws {
    for unit in units { try student.lab("start \(unit) --python") }
  }

  @Test func `Whatever is called passed does pass alone, after any move between versions and mutants`() throws
  {
    try start("week0", "week2")
    let course = Course(folder: student.folder)
    var random = RandomStream(seed: 1)
    var verified = 0
    let moves = Sweep.count(20, in: "week2", sample: 6)
    for _ in 0..<moves {
      let id = random.element(of: ["0B", "0C", "2A", "2A"])
      let suite = try suite(of: id)
      let steps = try Handout(suite, .english).steps(suite.stage(named: id))
      let done = random.next(in: 0...steps.count)
      let isMutated = done > 0 && random.next(in: 0...1) == 1
      try write(id, steps: done, mutant: isMutated ? done : nil)
      let screen = try student.lab("next \(id)")

      let shown = screen.firstMatch(of: /(?m)^\w\w, step (\d+) of/).flatMap { Int($0.1) } ?? steps.count + 1
      #expect(shown == (isMutated ? done : done + 1), "\(screen)")
      var passed = screen.contains("passes, with all") ? steps.filter { !$0.check.scenarios.isEmpty } : []
      if let match = screen.firstMatch(of: /✔ Steps? (\d+)(?: to (\d+))?/) {
        passed += try steps[#require(Int(match.1)) - 1..<#require(Int(match.2 ?? match.1))]
      }
      let runner = SuiteRunner(
        program: try WeekBuild(suite, in: course).build(), baseSeed: StepChecker.baseSeed,
        mode: .student(isApart: false))
      var alone = StepChecker(suite, in: course, runner: runner)
      for step in passed { #expect(try alone.check(step) == nil, "step \(step.number): \(screen)") }
      verified += passed.count
    }
    #expect(verified > moves / 2)
  }

  @Test func `The optimising build is told how long a stage's remaining seeds will take`() throws {
    let python = try PythonCourse("week0")
    let course = Course(folder: python.folder)
    let suite = course.asStarted(Week.week0.suite)
    let tiers = EstimateRecorder()
    let runner = SuiteRunner(program: try WeekBuild(suite, in: course).build(), baseSeed: 1, tiers: tiers)
    var checker = StepChecker(suite, in: course, runner: runner)
    let steps = try Handout(suite, .english).steps(#require(suite.stages.last))
    #expect(try checker.firstFailure(among: steps) == nil)
    #expect(tiers.estimates.withLock { $0.contains { $0 > .zero } })
  }

  @Test func `A visible test fails its step although the next scenario passes`() throws {
    try start("week1")
    try write("1B", steps: 3, mutant: 3)
    #expect(try student.lab("next 1B").contains(/(?s)Steps 1 to 2 pass.*1B, step 3 of.*to keep \[1, 2\]/))
    try write("1B", steps: 4, mutant: 4)
    #expect(try student.lab("next").contains("Step 3 passes.\n1B, step 4 of"))
    try write("1B", steps: 7, mutant: 5)
    #expect(try student.lab("next").contains("Step 4 passes.\n1B, step 5 of"))

    try student.lab("start --language ko")
    try write("1B", steps: 2, mutant: 2)
    #expect(try student.lab("next").contains("의 로그에 명령 [1, 2]"))
  }

  @Test func `A step's test is explained with its own run`() throws {
    try start("week1")
    try write("1A", steps: 4, mutant: 4)
    let screen = try student.lab("next 1A --explain")
    #expect(
      screen.contains(/(?s)receives RequestVoteReply.*test_only_majority_elects failed.*2 of 4 votes/),
      "\(screen)")
    #expect(screen.contains("step.html") && screen.contains("pytest tests/"), "\(screen)")
  }

  @Test func `Commands stay with the stage that was named last, and name it in another week's folder`() throws
  {
    try start("week1", "gossip")
    try student.lab("next 1A")
    for (command, start) in [
      ("next", "1A, step 1"), ("hint", "Hint on 1A"), ("status", "Next: 1A"), ("", "in week1"),
    ] {
      #expect(try student.lab(command).contains(start), "\(command)")
    }
    #expect(try student.lab("test", status: 1).contains("1A.elect"))
    #expect(try !student.lab("status gossip").contains("1A"))

    let inWeek = Term(in: student.folder.appendingPathComponent("week1"))
    #expect(try inWeek.lab("next GA").contains("Check: lab next GA "))
    #expect(try inWeek.lab("test gossip", status: 1).contains("lab next GA"))
    try student.lab("test 1F", status: 1)
    let whole = try student.lab("next")
    #expect(whole.contains(/(?s)1F Raft extensions.*lab read 1F.*✘ 1F\./), "\(whole)")
  }

  @Test func `A pass is provisional at once, is not run twice, and is doubted after an edit`() throws {
    try start("week0")
    try write("0C", steps: 3)
    let first = try student.lab("next")
    #expect(first.contains(/(?s)first seeds of 0A pass.*✔ 0A.echo.*passes, with all/), "\(first)")
    #expect(try !student.lab("next 0A").contains("seeds"))
    for _ in 0..<2 { try student.lab("next") }
    #expect(try student.lab("next").contains("Every stage of week0 is done"))

    try write("0C", steps: 2)
    let changed = try student.lab("next")
    #expect(changed.contains("changed since 0A, 0B, 0C passed") && !changed.contains("is done"), "\(changed)")
    #expect(try student.lab("next 0C").contains("0C passed on earlier code"))
    try student.lab("restore 0C")
    #expect(try !student.lab("next").contains("seeds") && student.lab("status").contains("5 of 5 points"))
  }

  @Test func `A crash keeps its innermost line, and a broken prerequisite is named`() throws {
    try start("week0")
    try write("0A", steps: 1, mutant: 1)
    let crash = try student.lab("next")
    #expect(
      crash.contains(/NameError[^✘]*\n  echo, week0\/src\/cafe\/server.py:\d+\n +context.send\(EchoResponse/),
      "\(crash)")
    try write("0A", steps: 1)
    try student.lab("next")
    try student.shell("sed -i 's/context.send(EchoResponse.*/print(request)/' week0/src/cafe/server.py")
    let screen = try student.lab("next")
    #expect(screen.contains("0A Echo no longer passes") && !screen.contains("step 1"), "\(screen)")
  }

  @Test func `A step that rewrites an earlier stage is shown while that stage fails`() throws {
    try start("week2")
    try student.shell("touch week2/src/store/\(CatchUpMarker.name(for: ["2A", "2B", "2C"])).py")
    try write("2D", steps: 1)
    #expect(
      try student.lab("test 2C.calm --seed 1 --seeds 3 --shrink-for 0s", status: 1).contains("2C.calm failed")
    )
    let screen = try student.lab("next 2D")
    #expect(screen.contains("2D, step 2 of") && !screen.contains("no longer passes"), "\(screen)")
  }

  @Test func `Watch mode goes on to the next stage`() throws {
    try start("week0")
    try write("0A", steps: 1)
    let watch = try LabProcess(["next", "--watch"], in: student.folder)
    defer {
      watch.signal(SIGKILL)
      _ = watch.wait()
    }
    try #require(LabProcess.waitUntil(seconds: 120) { watch.errorsSoFar.contains("0A passes · watching") })
    try write("0B", steps: 1, mutant: 1)
    #expect(LabProcess.waitUntil(seconds: 120) { watch.outputSoFar.contains("0B, step 1 of 1") })
  }

  @Test(arguments: ["rm week0/src/cafe/server.py", "echo x > week0/src/cafe/server.py"])
  func `A lost file is named, and comes back with the suggested command`(accident: String) throws {
    try start("week0")
    try write("0A", steps: 1)
    try student.lab("next")
    let passing = try student.read("week0/src/cafe/server.py")
    try student.shell(accident)
    for screen in try [student.lab("next"), student.lab("test", status: 1), student.lab("start week0")] {
      #expect(screen.contains("code that passed 0A: lab restore 1"), "\(screen)")
      #expect(screen.contains(/server.py (is missing|has been emptied)|was there/), "\(screen)")
    }
    #expect(try student.lab("diff").contains("\n-        context.send(EchoResponse"))
    let damaged = try student.read("week0/src/cafe/server.py")
    let undo = try #require(student.lab("restore").firstMatch(of: /To undo this: lab (restore \d+)/)).1
    #expect(try student.read("week0/src/cafe/server.py") == passing)
    try student.lab(String(undo))
    #expect(try student.read("week0/src/cafe/server.py") == damaged)

    try student.shell("rm -r week0")
    #expect(try student.lab("restore --list").contains(/\n  1 .*passed 0A/))
    try student.lab("restore")
    #expect(try student.read("week0/src/cafe/server.py") == passing)
  }

  @Test(.needsSandbox, arguments: [0, 300_000])
  func `A restore on a full disk changes nothing, and works once there is room`(freeBytes: Int) throws {
    try start("week0")
    try student.write(String(repeating: "# old\n", count: 200_000), to: "week0/src/cafe/long.py")
    try student.lab("next")
    try student.shell("echo new > week0/src/cafe/long.py && echo new > week0/src/cafe/server.py")
    try student.write(
      """
      cp -a .lab .lab-course.json week0 disk && cd disk && head -c \(freeBytes) /dev/zero > room
      cat /dev/zero > filler; rm room
      "$1" restore 1 && exit 1
      diff -r week0 ../week0 && rm filler && "$1" restore 1 && grep -q old week0/src/cafe/long.py
      """, to: "script")
    try student.shell(
      "mkdir disk && bwrap --dev-bind / / --size 30000000 --tmpfs \"$PWD/disk\" sh script '\(LabProcess.executable.path)'"
    )
  }

  @Test(.needsSandbox) func `A full disk is named`() throws {
    try start("week0")
    try student.lab("next")
    try student.write(
      """
      cp -a .lab .lab-course.json week0 disk && cd disk && echo '# edited' >>week0/src/cafe/server.py
      cat /dev/zero > filler
      "$1" next 2>&1 || true
      """, to: "script")
    let said = try student.shell(
      "mkdir disk && bwrap --dev-bind / / --size 30000000 --tmpfs \"$PWD/disk\" sh script '\(LabProcess.executable.path)' 2>/dev/null"
    )
    #expect(said.contains(/disk\s+space|No\s+space/) && !said.contains("I/O error"), "\(said)")
  }

  @Test(arguments: [60, 80]) func `Rows of results fit the terminal`(columns: Int) throws {
    try start("week0")
    try write("0C", steps: 3)
    let screen = try student.shell(
      "NO_COLOR=1 script -qec \"stty cols \(columns); '\(LabProcess.executable.path)' test --seed 1 --seeds 3 2>/dev/null\" /dev/null"
    )
    let rows = screen.split(whereSeparator: \.isNewline).filter { $0.contains("✔ 0") }
    #expect(rows.count > 3 && rows.allSatisfy { $0.count <= columns && $0.contains("seeds") }, "\(screen)")
  }
}

private final class EstimateRecorder: OptimisingBuild {
  let estimates = Mutex<[Duration]>([])
  var optimised: String? { nil }

  func optimise(ifRemaining work: Duration) { estimates.withLock { $0.append(work) } }
  func optimiseIfOverdue() {}
  func awaitOptimised() -> String? { nil }
  func waitWhileOptimising(and isWaiting: () -> Bool) {}
  func cost(of program: String) -> Double { 1 }
}
