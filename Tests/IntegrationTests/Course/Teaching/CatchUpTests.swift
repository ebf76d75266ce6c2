import Curriculum
import Foundation
import Languages
import SharedRecords
import Submissions
import TestSupport
import Testing
import Weeks

struct CatchUpTests {
  private static let suites = Suites.all.flatMap(\.patchedEditions)

  private static func stages(of suite: Curriculum.Suite) -> [String] {
    CatchUpCode.availableStages(of: suite, in: LabProcess.repository)
  }

  private func runCommands(printedIn output: String, in term: Term) throws {
    let commands = output.matches(of: /(?m)^  ((?:cd|mv|cp|mkdir) .*)$/).map(\.1).joined(separator: " && ")
    #expect(try LabProcess.shell(commands, in: term.folder).status == 0)
  }

  private typealias Package = (unit: String, last: String, language: String)

  private static var packages: [Package] {
    let all: [Package] = suites.flatMap { suite in
      stages(of: suite).map { (suite.week, $0, suite.language.id) }
    }
    return Sweep.cases(all, unit: \.unit) { ["0B swift", "1A python"].contains("\($0.last) \($0.language)") }
  }

  @Test(arguments: packages.map { ($0.last, $0.language) })
  func `A package passes its stages, and the next one is not implemented`(last: String, language: String)
    throws
  {
    let term = try Term()
    let suite = try #require(Suites.all.first { $0.stages.contains { $0.id == last } })
    let index = try #require(suite.stages.firstIndex { $0.id == last })
    try term.lab(
      "package --solution-through \(last) --output code.tgz" + (language == "swift" ? "" : " --\(language)"))
    // A week's packages share a course folder, so that each compiles only what differs from the one before.
    let course = try Fixture.folder(named: "catch-up-\(suite.week)-\(language)") { _ in }
    try? FileManager.default.removeItem(at: course.appendingPathComponent(suite.week))
    @discardableResult func lab(_ arguments: [String], status: Int32 = 0) throws -> String {
      let result = try LabProcess(arguments, in: course).wait()
      #expect(result.status == status, "\(arguments): \(result.output)\(result.errors)")
      return result.output
    }
    func test(seeds: Int) -> [String] { ["test", "--seed", "1", "--seeds", "\(seeds)"] }
    try lab(["start", "--catch-up", term.path("code.tgz")])
    // Each earlier stage gets all three kinds of seed with its own package.
    let earlier = Self.stages(of: suite).filter { $0 < last }
    if !earlier.isEmpty { try lab(test(seeds: 1) + earlier) }
    try lab(test(seeds: 3) + [last])
    let next = try lab(
      test(seeds: 3) + [suite.stages[index + 1].id, "--shrink-for", "0s", "--json"], status: 1)
    let outcomes = Set(next.matches(of: /"outcome" ?: ?"(\w+)"/).map(\.1))
    // Week 0 has no gaps after 0A, because it teaches reading failures. 2D and BD also change code that exists.
    let expected: [String: Set<Substring>] = [
      "0A": ["failed"], "0B": ["failed"], "2C": ["failed", "notImplemented"],
      "BC": ["failed", "notImplemented"],
    ]
    #expect(outcomes.subtracting(["passed", "skipped"]) == expected[last] ?? ["notImplemented"])
  }

  @Test func `Unpacking replaces nothing, and the printed commands switch to the new code`() throws {
    let term = try Term(settings: "time_zone: UTC\nweeks: {week0: {due: 2090-01-01}}")
    try term.lab("package --solution-through 0A --early --python --output code.tgz")
    try term.lab("start week0")
    try term.write("mine", to: "week0/Sources/Cafe/Server.swift")
    try term.write("mine too", to: "week0-catch-up-0A/README.md")
    try term.write(SampleFiles.submissionForm, to: "week0/SUBMISSION.md")
    try term.upload("submission.tgz")
    #expect(try term.lab("start code.tgz", status: 64).contains("lab start --catch-up code.tgz"))
    for wrong in ["course.yaml", "missing.tgz", "submission.tgz", "code.tgz week1"] {
      try term.lab("start --catch-up " + wrong, status: 64)
    }
    let output = try term.lab("start --catch-up code.tgz")
    #expect(output.contains("0A is not due until 2090-01-01"))
    let unpacked = try #require(output.firstMatch(of: /mv (\S+) week0\n/)).1
    let inside = try LabProcess.run("submit", in: term.folder.appendingPathComponent(String(unpacked)))
    #expect(
      inside.errors.contains("lab uses week0/, not \(unpacked)/") && !inside.errors.contains("no points"))
    try runCommands(printedIn: output, in: term)
    #expect(try term.read("week0-old/Sources/Cafe/Server.swift") == "mine")
    #expect(try term.read("week0-catch-up-0A/README.md") == "mine too")
    try term.lab("test 0A --seed 1 --seeds 3")
    #expect(try term.lab("status").contains(/(?s)0A [^\n]*catch-up code.*Next: 0B/))
    let old = try LabProcess.run("submit", in: term.folder.appendingPathComponent("week0-old"))
    #expect(old.errors.contains("lab uses week0/, not week0-old/"))
    #expect(try term.lab("submit").contains("earns no points for 0A,"))
  }

  @Test func `The printed commands keep the repository and the work on other stages`() throws {
    let term = try Term()
    try term.lab("package --solution-through 3C --output code.tgz")
    try term.lab("start week3")
    let kept = [
      ".git/HEAD", "Sources/Events/OrderService.swift", "Sources/Events/My Types/A.swift",
      "Tests/EventsTests/Mine.swift",
    ]
    let solved = "Sources/Events/EventConsumer.swift"
    for path in kept + [solved] { try term.write("// mine", to: "week3/" + path) }
    #expect(try LabProcess.shell("tar xf code.tgz", in: term.folder).status == 0)
    let output = try term.lab("start --catch-up code.tgz")
    try runCommands(printedIn: output, in: term)
    #expect((kept + [solved]).filter { (try? term.read("week3/" + $0)) == "// mine" } == kept)
    #expect(try term.read("week3-old/" + solved) == "// mine")
    #expect(output.contains("\n  week3-old/\(solved)\n"))
  }

  @Test func `A copy without the marker earns no points, and the same code from the steps does`() throws {
    let term = try Term()
    let python = try #require(Self.suites.first { $0.week == "week1" && $0.language.id == "python" })
    for (path, content) in try CatchUpCode(python, through: "1A", in: LabProcess.repository).files {
      try term.write(content, to: "in/ana/week1/" + path)
      guard CatchUpMarker.stages(ofPath: path).isEmpty else { continue }
      try term.write(content, to: "in/bo/week1/" + path)
      // Following the steps gives the same code without its comments.
      let followed = String(decoding: content, as: UTF8.self).replacing(/(?s)""".*?"""/, with: "''")
        .replacing(/# .*/, with: "")
      try term.write(followed, to: "in/cy/week1/" + path)
    }
    try FixedSeeds.installKeys(in: term.folder)
    let grade = "grade in --assignment 1A --seeds 1 --received 2020-09-14 --unsandboxed"
    try term.lab(grade)
    #expect(
      try term.points(in: "week1-1A").filter { $0.key != "dee" } == ["ana": "0", "bo": "0", "cy": "13.5"])
  }
}
