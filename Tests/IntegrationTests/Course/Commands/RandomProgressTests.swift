import Foundation
import LabKit
import TestSupport
import Testing

/// A student who edits, reverts and tests at random, while the checks change.
struct RandomProgressTests {
  private struct State: Hashable {
    var code = 0
    var isStrict = false
  }

  /// Statements in the handler: none, one that only the strict checks reject, a wrong one and a crash.
  private static let codes = ["", "self.count += 1000", "self.count = 0", "raise KeyError"]
  private static let strictCheck = """

    @server.invariant("Ids are small")
    def ids_are_small(run, event):
        "An id is below 2000."
        return event.reply.id < 2000

    """

  private let exercise: NewExercise

  init() throws {
    exercise = try NewExercise()
    try exercise.run("rm exercises/ids/private_checks.py course.yaml")
    try exercise.run("sed -i 's/, faults=/, seeds=12&/' exercises/ids/checks.py")
  }

  private func stage(in folder: String) throws -> [String: Any] {
    let json = try exercise.run("cd \(folder) && lab status --json 2>/dev/null")
    let weeks = try #require(try Document(json).top["weeks"] as? [[String: Any]])
    return try #require((weeks.first?["stages"] as? [[String: Any]])?.first)
  }

  /// Whether a full run in a new folder passes.
  private func passesFreshly(_ state: State) throws -> Bool {
    try exercise.run("rm -rf fresh && mkdir fresh && cd fresh && lab start ids")
    try exercise.solve(in: "fresh/ids", adding: Self.codes[state.code])
    return try exercise.run("cd fresh && lab test --shrink-for 0s >/dev/null 2>&1; echo $?") == "0"
  }

  @Test(arguments: 1...Sweep.count(10, in: "shards", sample: 1))
  func `What is shown as current is true, and code that has passed keeps its points`(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed))
    let checks = try exercise.read("checks.py")
    var state = State()
    var passed: Set<State> = []
    var fresh: [State: Bool] = [:]
    var log: [String] = []
    try exercise.run("mkdir try && cd try && lab start ids")
    try exercise.solve(in: "try/ids")
    let actions = ["test", "edit", "edit", "edit", "test --quick", "next IA", "restore", "checks"]
    for action in ["test"] + (0..<4).flatMap({ _ in random.shuffled(actions) }) {
      switch action {
      case "edit":
        state.code = random.element(of: Array(Self.codes.indices))
        try exercise.solve(in: "try/ids", adding: Self.codes[state.code])
      case "checks":
        state.isStrict.toggle()
        try exercise.write(checks + (state.isStrict ? Self.strictCheck : ""), to: "checks.py")
      case "restore":
        try exercise.run("cd try && lab restore")
        let code = try exercise.term.read("try/ids/" + NewExercise.server)
        state.code = try #require(Self.codes.lastIndex { code.contains($0 + "\n        self.count += 1\n") })
      default:
        let options = action == "next IA" ? "" : " --shrink-for 0s"
        let said = try exercise.run("cd try && lab \(action)\(options); true")
        if said.contains("10 of 10 points") || said.contains("with all its scenarios") {
          passed.insert(state)
        }
      }
      log.append("\(action): \(state)")
      let shown = try stage(in: "try")
      let isCurrent = shown["isOutdated"] as? Bool == false
      let hasPoints = shown["points"] as? Double == 10
      #expect(!passed.contains(state) || isCurrent && hasPoints, "\(log) \(shown)")
      guard isCurrent else { continue }
      fresh[state] = try fresh[state] ?? passesFreshly(state)
      #expect(hasPoints == fresh[state], "\(log) \(shown)")
    }
  }

  @Test func `A pass under earlier checks is marked, and sends the student to lab test`() throws {
    try exercise.run("mkdir try && cd try && lab start ids")
    try exercise.solve(in: "try/ids")
    try exercise.run("cd try && lab test")
    try exercise.write(exercise.read("checks.py") + Self.strictCheck, to: "checks.py")
    #expect(try exercise.run("cd try && lab next").contains("the checks have changed since IA passed"))
    #expect(try stage(in: "try")["hasOtherChecks"] as? Bool == true)
  }
}
