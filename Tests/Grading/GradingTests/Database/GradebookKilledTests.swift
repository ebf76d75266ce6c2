import Foundation
import Glibc
import GradebookDatabase
import SharedRecords
import Testing

@Suite(
  "A gradebook whose writers are killed",
  // Swift Testing waits for any child, so another suite's child that has ended would hide an exit test's process.
  .enabled(if: getenv("LAB_SUITE_PER_PROCESS") != nil, "needs its own process: use Tests/run"))
struct GradebookKilledTests {
  /// Grades submissions in order, as a grader does, and notes each in a plain file once it is told to be finished.
  private struct Grader {
    static let scenarios = 4
    let gradebook: Gradebook
    let receipts: Int32

    init(file: String) throws {
      gradebook = try Gradebook(file: file)
      receipts = Glibc.open(file + ".receipts", O_WRONLY | O_CREAT | O_APPEND, 0o644)
    }

    func grade(_ numbers: Range<Int>) throws {
      for number in numbers {
        let digest = "d\(number)"
        // Every other submission is one that its neighbour handed in, too.
        _ = try gradebook.receive(Samples.submission("s\(number)", digest))
        _ = try gradebook.receive(Samples.submission("t\(number)", digest))
        guard case .begun(let open) = try gradebook.begin(Samples.attempt(digest)) else { continue }
        let done = Set(open.takenOver.map(\.scenario))
        for scenario in 0..<Self.scenarios where !done.contains("1A.\(scenario)") {
          try gradebook.record(Samples.score("1A.\(scenario)", 1 + scenario % 5), attempt: open)
        }
        try gradebook.finish(open, AttemptEnd(outcome: "passed"))
        let line = Array("\(open.identity)\n".utf8)
        guard write(receipts, line, line.count) == line.count else { throw CocoaError(.fileWriteUnknown) }
      }
    }
  }

  @Test(
    "killed at 100 random moments: nothing that was finished is lost, nothing is there twice",
    .timeLimit(.minutes(30)))
  func killed() async throws {
    let file = Samples.file()
    func told() -> [String] {
      let receipts = (try? String(contentsOfFile: file + ".receipts", encoding: .utf8)) ?? ""
      return receipts.split(separator: "\n").map(String.init)
    }
    // Moments are spread over a time in which something is finished now and then, whatever else the machine does.
    var most: UInt32 = 50_000
    for round in 0..<100 {
      if told().count < round / 4 { most = min(most * 5 / 4, 400_000) }
      await #expect(processExitsWith: .signal(SIGKILL)) {
        [file = file as String, round = round as Int, most = most as UInt32] in
        func dieLater(_ most: UInt32) {
          let moment = UInt32.random(in: 0...most)
          Thread.detachNewThread {
            usleep(moment)
            kill(getpid(), SIGKILL)
          }
        }
        // One in four while the file is opened, the others while grading goes on.
        if round % 4 == 0 { dieLater(20_000) }
        let grader = try Grader(file: file)
        dieLater(most)
        try grader.grade(0..<100_000)
      }
    }
    let told = told()
    let gradebook = try Gradebook(file: file)
    #expect(try gradebook.faults() == [])
    let begun = try gradebook.submissions(week: "week1").count / 2
    #expect(told.count >= 10, "too slow a machine for the moments to be a test")
    // The same work once more finishes what was cut short.
    try Grader(file: file).grade(0..<(begun + 1))

    var identities: Set<String> = []
    for number in 0...begun {
      let attempts = try gradebook.attempts(at: "d\(number)", week: "week1")
      #expect(attempts.count == 1)
      #expect(attempts.first?.scores.map(\.scenario) == (0..<Grader.scenarios).map { "1A.\($0)" })
      identities.formUnion(attempts.map(\.identity))
    }
    #expect(identities.isSuperset(of: told))
    let submissions = try gradebook.submissions(week: "week1")
    #expect(Set(submissions.map(\.student)).count == submissions.count)
    #expect(submissions.count == 2 * (begun + 1))
    #expect(try gradebook.faults() == [])
    print("\(told.count) told finished before the last kill, \(begun + 1) submissions")
  }

  @Test("a disk that is full ends a write with a clear error, and what was there before stays")
  func full() async throws {
    let file = Samples.file()
    try Grader(file: file).grade(0..<20)
    await #expect(processExitsWith: .success) { [file = file as String] in
      let grader = try Grader(file: file)
      // As a full disk does, a limit refuses what would make a file longer.
      signal(SIGXFSZ, SIG_IGN)
      var limit = rlimit(rlim_cur: 400_000, rlim_max: 400_000)
      setrlimit(__rlimit_resource_t(RLIMIT_FSIZE.rawValue), &limit)
      do {
        try grader.grade(20..<100_000)
        exit(2)
      } catch GradebookError.full {
        // Reading goes on.
        exit(try grader.gradebook.submissions(week: "week1").count >= 40 ? 0 : 3)
      }
    }
    let gradebook = try Gradebook(file: file)
    #expect(try gradebook.faults() == [])
    for number in 0..<20 { #expect(try gradebook.attempts(at: "d\(number)", week: "week1").count == 1) }
    try Grader(file: file).grade(0..<22)
    #expect(try gradebook.attempts(at: "d21", week: "week1").count == 1)
  }
}
