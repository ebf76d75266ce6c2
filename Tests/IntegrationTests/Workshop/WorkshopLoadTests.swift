import Archives
import Foundation
import GradebookDatabase
import Platform
import Submissions
import Synchronization
import TestSupport
import Testing
import WorkshopAPI

/// Simulated participants, each on a thread of their own.
private final class Crowd: Sendable {
  let receipts: Mutex<[(student: String, receipt: Receipt)]> = Mutex([])
  /// The uploads that got no receipt at first.
  let failures: Mutex<Int> = Mutex(0)
  private let group: DispatchGroup = DispatchGroup()

  var isFinished: Bool { group.wait(timeout: .now()) == .success }

  func add(_ body: @escaping @Sendable () throws -> Void) {
    group.enter()
    Thread.detachNewThread { [group] in
      defer { group.leave() }
      try? body()
    }
  }

  /// Sends an archive until it has a receipt, as a person would.
  func handIn(_ archive: Data, as student: String, token: String, to client: WorkshopRequests) {
    _ = LabProcess.waitUntil(seconds: 120) {
      guard
        let receipt = try? client.send(.submit, "?work=week0", token: token, body: archive).decoded(
          Receipt.self)
      else {
        failures.withLock { $0 += 1 }
        return false
      }
      receipts.withLock { $0.append((student, receipt)) }
      return true
    }
  }
}

struct WorkshopLoadTests {
  private static let isBenchmark: Bool = ProcessInfo.processInfo.environment["LAB_BENCH"] != nil

  private func workshop(students count: Int, options: [String]) throws -> (
    RunningWorkshop, tokens: [String: String]
  ) {
    let ids = (1...count).map { "s\($0)" }
    let term = try Term(
      settings: "results: at_once\nsubmissions_per_hour: 1000\nweeks: {week0: {}}\n",
      roster: "id,name\n" + ids.map { "\($0),Student \($0)\n" }.joined())
    let workshop = try RunningWorkshop(term, options: options)
    return (workshop, try Dictionary(uniqueKeysWithValues: ids.map { ($0, try workshop.token(of: $0)) }))
  }

  /// Week 0's solution in Python, with a comment that makes it differ from all others.
  private static func archive(_ comment: String) throws -> Data {
    let folder = LabProcess.repository.appendingPathComponent("Solutions/Python/week0-lost-reply/src/cafe")
    var tar = TarWriter()
    for name in try FileManager.default.contentsOfDirectory(atPath: folder.path) where name.hasSuffix(".py") {
      tar.add(
        "week0/src/cafe/" + name,
        try Data(contentsOf: folder.appendingPathComponent(name)) + Data("# \(comment)\n".utf8))
    }
    return Zlib.compress(tar.finished(), as: .gzip)
  }

  private func expectEachReceiptOnce(_ crowd: Crowd, count: Int, in workshop: RunningWorkshop) throws {
    let gradebook = try workshop.term.open().gradebook
    let expected = crowd.receipts.withLock { $0 }.map {
      "\($0.student) receipt-\($0.receipt.number).tar.gz \($0.receipt.receivedMilliseconds)"
    }
    _ = try LabProcess.waitUntil(seconds: 600, stepMicroseconds: 200_000) {
      try gradebook.submissions(week: "week0").count >= count
    }
    let recorded = try gradebook.submissions(week: "week0").map {
      "\($0.student) \($0.source) \($0.receivedMilliseconds)"
    }
    #expect(expected.count == count && recorded.sorted() == expected.sorted())
    #expect(try gradebook.faults() == [])
  }

  @Test func `After kill -9 at random moments, every receipt has its submission, once`() throws {
    let (students, uploads, pause) = Self.isBenchmark ? (300, 2, 15.0) : (10, 6, 0.5)
    let (workshop, tokens) = try workshop(
      students: students, options: Self.isBenchmark ? [] : ["--jobs", "0"])
    let (crowd, client) = (Crowd(), workshop.client)
    for (student, token) in tokens {
      crowd.add {
        for number in 1...uploads {
          Thread.sleep(forTimeInterval: .random(in: 0...2 * pause))
          crowd.handIn(try Self.archive("\(student) \(number)"), as: student, token: token, to: client)
        }
      }
    }
    var kills = 0
    repeat {
      Thread.sleep(forTimeInterval: .random(in: 0.05...0.8))
      try workshop.restart()
      kills += 1
    } while !crowd.isFinished
    try expectEachReceiptOnce(crowd, count: students * uploads, in: workshop)
    print("\(students * uploads) receipts through \(kills) kills")
  }

  @Test(.benchmark)
  func `300 participants report every 10 s and hand in within a minute, and the board keeps up`() throws {
    let (workshop, tokens) = try workshop(students: 300, options: [])
    let (crowd, client, rounds) = (Crowd(), workshop.client, 9)
    // A report's number of hints is its sequence number.
    let sent = Mutex<[String: [Date]]>([:])
    let refused = Mutex(0)
    let receiptSeconds = Mutex<[Double]>([])
    let detailSeconds = Mutex<[Double]>([])
    for (student, token) in tokens {
      crowd.add {
        let start = Date(timeIntervalSinceNow: .random(in: 0..<10))
        for round in 1...rounds {
          Thread.sleep(until: start + 10 * Double(round - 1))
          var report = ProgressReport(stage: "0C")
          (report.hints, report.idleSeconds, report.doneStages) = (round, 0, ["0A", "0B"])
          report.problem = .init(outcome: "crashed", scenario: "0C.once", requirement: nil)
          sent.withLock { $0[student, default: []].append(Date()) }
          let status = try? client.send(.progress, token: token, body: JSONEncoder().encode(report)).status
          if status != 200 { refused.withLock { $0 += 1 } }
        }
      }
      crowd.add {
        Thread.sleep(forTimeInterval: .random(in: 15..<75))
        let (archive, start) = (try Self.archive(student), Date())
        crowd.handIn(archive, as: student, token: token, to: client)
        receiptSeconds.withLock { $0.append(-start.timeIntervalSinceNow) }
        let number = crowd.receipts.withLock { $0.last { $0.student == student }?.receipt.number } ?? 0
        _ = try LabProcess.waitUntil(seconds: 120, stepMicroseconds: 300_000) {
          try client.send(.receipt, "?number=\(number)", token: token).json["people"] != nil
        }
        detailSeconds.withLock { $0.append(-start.timeIntervalSinceNow) }
        try client.send(.results, token: token)
      }
    }

    // As the page does: ask, wait for the answer, pause for a second.
    var (seen, delays): ([String: Int], [Double]) = ([:], [])
    var isLast = false
    while !isLast {
      isLast = crowd.isFinished
      for row in try workshop.rows() {
        guard let id = row["id"] as? String, let round = row["hints"] as? Int, round > seen[id] ?? 0 else {
          continue
        }
        seen[id] = round
        delays.append(-(sent.withLock { $0[id]?[round - 1] }?.timeIntervalSinceNow ?? 0))
      }
      Thread.sleep(forTimeInterval: 1)
    }
    let ungraded = try workshop.client.send(.board, token: workshop.boardToken).json["ungraded"] as? Int
    // Paused, the workers add no results while these are counted.
    let workers = ProcessTree.members(under: workshop.process.pid).dropFirst()
    for worker in workers { kill(worker, SIGSTOP) }
    let provisional = try tokens.values.count {
      try client.send(.results, token: $0).decoded(ParticipantResults.self).work.first?.provisional != nil
    }
    for worker in workers { kill(worker, SIGCONT) }
    try expectEachReceiptOnce(crowd, count: 300, in: workshop)
    let details = detailSeconds.withLock { $0.sorted() }
    let waits = receiptSeconds.withLock { $0.sorted() }
    print(
      "\(delays.count) of \(300 * rounds) reports seen, after a median of \(delays.sorted()[delays.count / 2]) s and at most "
        + "\(delays.max() ?? 0) s; receipts after a median of \(waits[waits.count / 2]) s and at most \(waits.last ?? 0) s; "
        + "their details after a median of \(details[details.count / 2]) s and at most \(details.last ?? 0) s; "
        + "\(ungraded ?? 0) not graded at the end, of which \(provisional) have a provisional result")
    #expect(crowd.failures.withLock { $0 } == 0 && waits.allSatisfy { $0 < 1 })
    #expect(refused.withLock { $0 } == 0 && delays.count == 300 * rounds && delays.allSatisfy { $0 <= 2 })
  }

  @Test(.benchmark)
  func `lab test takes no longer when the server is down or does not answer`() throws {
    let (up, down, frozen) = try (RunningWorkshop(Term()), RunningWorkshop(Term()), RunningWorkshop(Term()))
    let courses = try [nil, up, down, frozen].map { workshop in
      let course = try PythonCourse("week0")
      try workshop?.lab("join", workshop?.url ?? "", workshop?.code(of: "ana") ?? "", in: course.folder)
      _ = try course.lab("test", "--seed", "1")
      return course
    }
    down.kill()
    frozen.process.signal(SIGSTOP)
    let line =
      "start=$(date +%s%N); \(LabProcess.executable.path) test --seed 1 2>&1 | cat >/dev/null; echo $(($(date +%s%N) - start))"
    var seconds: [[Double]] = courses.map { _ in [] }
    // In a random order, because one folder's report in the background may slow the next folder's run.
    for index in (1...31).flatMap({ _ in courses.indices.shuffled() }) {
      Thread.sleep(forTimeInterval: 0.3)
      seconds[index].append(try #require(Double(try courses[index].shell(line).output.dropLast())) / 1e9)
    }
    let medians = seconds.map { $0.sorted()[15] }
    print(
      "lab test, not joined: \(medians[0]) s; up, down and frozen: \(medians.dropFirst().map { $0 / medians[0] }) times that"
    )
    #expect(medians.allSatisfy { $0 / medians[0] < 1.1 })
  }
}
