import Testing

/// See "Writing a scenario" in the manual.
struct WeekStructureTests {
  /// A live cluster has no trial.
  private let files: [SourceFile]

  init() throws { files = try SourceFile.all(in: "Sources/Weeks").filter { !$0.path.contains("/Live/") } }

  private func paths(_ files: [SourceFile], containing fragments: [String]) -> [String] {
    files.filter { $0.lines.contains { line in fragments.contains { line.contains($0) } } }.map(\.path)
  }

  @Test func `A week gets replies and events only from the pool and the reader`() {
    #expect(files.count > 200)
    let shortcuts = [
      "trial.replies", "answeredRequests", "trial.request(", "TraceRecord", "TraceReader",
      "switch event.record",
    ]
    #expect(paths(files, containing: shortcuts) == [])
  }

  @Test func `A week draws from a swarm, and does not ask for its kind of seed`() {
    #expect(paths(files, containing: ["trial.fullSeed", "isScripted(seed"]) == [])
  }

  @Test func `Only checkers make violations`() {
    let others = files.filter { !$0.path.contains("/Checkers/") }
    #expect(paths(others, containing: [" Violation(", "(Violation(", " violation(", "try require("]) == [])
  }

  @Test func `A checker drives no client and injects no fault`() {
    let checkers = files.filter { $0.path.contains("/Checkers/") }
    #expect(checkers.count > 50)
    let actions = [
      "pool.begin(", "pool.send(", "trial.send(", "trial.crash(", "trial.boot(", "trial.isolate(", "Nemesis(",
      "ClientWorkload",
    ]
    #expect(paths(checkers, containing: actions) == [])
  }
}
