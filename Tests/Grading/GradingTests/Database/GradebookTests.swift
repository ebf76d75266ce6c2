import Foundation
import GRDB
import GradebookDatabase
import Platform
import SharedRecords
import TestSupport
import Testing

@Suite("Gradebook")
struct GradebookTests {
  // MARK: Only growing

  @Test("no row of any table can be changed or deleted")
  func onlyGrows() throws {
    let file = Samples.file()
    let gradebook = try Gradebook(file: file)
    let key = try gradebook.seedKey(week: "week1")
    _ = try gradebook.receive(Samples.submission("ana", "d1"))
    try gradebook.grade("d1", [5])
    try gradebook.extend(["ana"], in: Scope(week: "week1"), dueMilliseconds: 5, words: "", reason: "ill")
    try gradebook.adjust(["ana"], in: Scope(week: "week1"), hundredths: -50, reason: "late demo")
    try gradebook.apply(try gradebook.rejudge(week: "week1", reason: "a"), reason: "b")
    #expect(key.secret.count == 32)
    let attempt = try #require(try gradebook.attempts(at: "d1", week: "week1").first)
    try gradebook.release(
      [ReleasedRun(scenario: "1A.0", isRepeatable: true, trace: Data("{}".utf8))], of: attempt.identity,
      stages: ["1A"])
    let submission = try gradebook.submissions(week: "week1")[0]
    try gradebook.correctTime(of: submission, toMilliseconds: 7, source: .instructor, words: "")
    for students in [["ana"], []] {
      try gradebook.assign(
        FileAssignment(students: students), toFile: "a", at: "/a", submissions: [submission.id],
        in: Scope(week: "week1"),
        reason: "")
    }
    try gradebook.remember([InputFile(path: "/a", kind: "a roster")])
    try gradebook.useSettings("seeds: 1", renaming: ["hw": "work"])
    try gradebook.recordHandOut(of: ["1A"], week: "week1")
    let basis = DecisionBasis(
      assignments: ["hw"], stages: ["1A"], dueStages: [], maxPoints: 15, timeZone: nil)
    try gradebook.adjust(["ana"], in: Scope(week: "week1"), basis: basis, hundredths: 1, reason: "")
    var copy = Samples.submission("bo", "d2")
    copy.copiedStages = ["1A"]
    _ = try gradebook.receive(copy)
    try gradebook.record([
      Override(student: "ana", scope: Scope(week: "week1"), kind: .excused, reason: "ill")
    ])
    try gradebook.record(
      SubmittedFile(scope: Scope(week: "week1"), source: "a", digest: "d1", students: ["ana"]))
    var last = try gradebook.lastReport()
    try gradebook.recordReport(
      of: ["ana": ["week1": ReportedGrade(value: "5", lastKnown: "5")]], logging: [], after: &last)
    try gradebook.setTeams(["ana": "red"], in: Scope(week: "week1"), reason: "")
    try gradebook.remember(teamCells: ["ana": "red"], inRosterAt: "/a")
    try gradebook.renameAssignment("report", to: "essay", reason: "")
    var packed = Samples.submission("ana", "d1")
    packed.sourceVersions = ["6.2"]
    try gradebook.recordVersions(of: packed)
    try gradebook.recordReceipt(number: 1, receivedMilliseconds: 1)
    try gradebook.record(Renaming(.stage, from: "1A", to: "1Z"), reason: "clearer")
    try gradebook.record(
      FileDeclaration(
        scope: Scope(week: "week1"), file: "a", source: "a", digest: "d1", milliseconds: 1, senders: ["ana"]))
    try gradebook.record(FormAnswers(tools: "none", time: "2", hours: 2, difficulties: ""), of: submission)
    try gradebook.changeID(of: Student(id: "ana"), to: Student(id: "anna"), reason: "typo")

    let queue = try DatabaseQueue(path: file)
    let tables = try queue.read { database in
      try String.fetchAll(
        database,
        sql: "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT IN ('grdb_migrations')")
    }
    #expect(tables.count == 41)
    for table in tables {
      try queue.write { database in
        let count = try Int.fetchOne(database, sql: "SELECT COUNT(*) FROM \"\(table)\"") ?? 0
        #expect(count > 0, "\(table) is empty, so nothing was tried")
        let column = try database.columns(in: table)[0].name
        #expect(throws: DatabaseError.self, "\(table)") {
          try database.execute(sql: "UPDATE \"\(table)\" SET \(column) = \(column)")
        }
        #expect(throws: DatabaseError.self, "\(table)") {
          try database.execute(sql: "DELETE FROM \"\(table)\"")
        }
      }
    }
    #expect(try gradebook.faults() == [])
  }

  @Test("files keep the seeds that they were first graded with; what comes after a new key has other ones")
  func renewedKey() throws {
    let gradebook = try Gradebook(file: Samples.file())
    let first = try gradebook.seedKey(week: "week1")
    #expect(try !gradebook.isUsed(first))
    let open = try gradebook.begin(Samples.attempt("d1", key: first.id)).required()
    try gradebook.finish(open, AttemptEnd(outcome: "passed"))
    #expect(try gradebook.isUsed(first))
    let second = try gradebook.renewSeedKey(week: "week1", reason: "a test")
    #expect(try gradebook.seedKey(week: "week1", digest: "d1") == first)
    #expect(try gradebook.seedKey(week: "week1", digest: "d2") == second)
  }

  // MARK: Students

  @Test("a roster that was read before changes nothing; what differs is logged, and nobody leaves")
  func roster() throws {
    let gradebook = try Gradebook(file: Samples.file(), who: "otto")
    let class1 = [Student(id: "ana", name: "Ana"), Student(id: "bo", name: "Bo", otherIDs: [.canvas: "7"])]
    try gradebook.enrol(class1)
    try gradebook.enrol(class1)
    #expect(try gradebook.changes().count == 2)
    try gradebook.enrol([Student(id: "ana", name: "Ana Lee")])
    #expect(try gradebook.students() == [Student(id: "ana", name: "Ana Lee"), class1[1]])
    #expect(try gradebook.changes().map(\.action) == ["enrolled", "enrolled", "enrolled"])
    #expect(try gradebook.changes().allSatisfy { $0.who == "otto" })
  }

  // MARK: Submissions

  @Test("files come back byte for byte, and equal files lie there once")
  func files() throws {
    let file = Samples.file()
    let gradebook = try Gradebook(file: file)
    var new = Samples.submission("ana", "d1")
    new.files["Sources/Raft/Noise.swift"] = Data(
      (0..<100_000).map { UInt8(truncatingIfNeeded: $0 &* 31 >> 3) })
    _ = try gradebook.receive(new)
    new.student = "bo"
    _ = try gradebook.receive(new)
    #expect(try gradebook.files(of: "d1") == new.files)
    #expect(try gradebook.files(of: "d2") == [:])
    let rows = try DatabaseQueue(path: file).read {
      try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM sourceFile")
    }
    #expect(rows == 3)
  }

  @Test("the same files again are the same submission, but for others in between or an earlier time")
  func sameSubmission() throws {
    let gradebook = try Gradebook(file: Samples.file())
    let first = try gradebook.receive(Samples.submission("ana", "d1", receivedMilliseconds: 10))
    #expect(try gradebook.receive(Samples.submission("ana", "d1", receivedMilliseconds: 10)) == first)
    #expect(try gradebook.receive(Samples.submission("ana", "d1", receivedMilliseconds: 20)) == first)
    let second = try gradebook.receive(Samples.submission("ana", "d2", receivedMilliseconds: 30))
    let third = try gradebook.receive(Samples.submission("ana", "d1", receivedMilliseconds: 40))
    let earlier = try gradebook.receive(Samples.submission("ana", "d1", receivedMilliseconds: 5))
    // The whole folder read again changes nothing.
    for known in [earlier, first, second, third] {
      let again = Samples.submission("ana", known.digest, receivedMilliseconds: known.receivedMilliseconds)
      _ = try gradebook.receive(again)
    }
    #expect(try gradebook.submissions(week: "week1").map(\.id) == [earlier, first, second, third].map(\.id))
  }

  @Test("files that a student went back to are the last, though all are said to have come at the same time")
  func sameTime() throws {
    let gradebook = try Gradebook(file: Samples.file())
    for digest in ["d1", "d2", "d1", "d1"] { _ = try gradebook.receive(Samples.submission("ana", digest)) }
    #expect(try gradebook.submissions(week: "week1").map(\.digest) == ["d1", "d2", "d1"])
  }

  // MARK: Keys

  @Test("a week keeps its key until it is renewed, and old keys stay")
  func keys() throws {
    let gradebook = try Gradebook(file: Samples.file())
    let key = try gradebook.seedKey(week: "week1")
    #expect(try gradebook.seedKey(week: "week1") == key)
    #expect(try gradebook.seedKey(week: "week2").secret != key.secret)
    let next = try gradebook.renewSeedKey(week: "week1", reason: "released")
    #expect(next.secret != key.secret)
    #expect(try gradebook.seedKey(week: "week1") == next)
    #expect(try gradebook.seedKeys(week: "week1") == [key, next])
    let other = try Gradebook(file: Samples.file())
    try other.adopt(next)
    try other.adopt(next)
    #expect(try other.seedKeys(week: "week1") == [next])
  }

  // MARK: Attempts

  @Test("the same files under the same conditions are graded once; other conditions are another matter")
  func gradedOnce() throws {
    let gradebook = try Gradebook(file: Samples.file())
    let identity = try #require(try gradebook.grade("d1", [5, 0]))
    guard case .finishedBefore(let before) = try gradebook.begin(Samples.attempt("d1")) else {
      Issue.record("graded twice")
      return
    }
    #expect(before.identity == identity)
    #expect(before.points == 5)
    #expect(before.scores == [Samples.score("1A.0", 5), Samples.score("1A.1", 0)])
    #expect(before.attempt == Samples.attempt("d1"))
    for other in [
      Samples.attempt("d2"), Samples.attempt("d1", key: "other"), Samples.attempt("d1", seeds: 11),
      Samples.attempt("d1", suite: "2"),
    ] {
      guard case .begun = try gradebook.begin(other) else {
        Issue.record("not graded: \(other)")
        continue
      }
    }
    guard case .begun = try gradebook.begin(Samples.attempt("d1"), isRegrade: true) else {
      Issue.record("a regrade did not begin")
      return
    }
  }

  @Test("files are graded again under their old conditions if those of a later attempt hold")
  func gradedUnderOldConditions() throws {
    let gradebook = try Gradebook(file: Samples.file())
    try gradebook.grade("d1", [5, 5])
    let quick = try gradebook.begin(Samples.attempt("d1", seeds: 1)).required()
    try gradebook.finish(quick, AttemptEnd(outcome: "passed"))
    #expect(try gradebook.grade("d1", [5, 5]) != nil)
    #expect(try gradebook.grade("d1", [5, 5]) == nil)
  }

  @Test("what came of some files under some conditions is found, whatever came of them since")
  func resultUnderConditions() throws {
    let gradebook = try Gradebook(file: Samples.file())
    let new = Samples.attempt("d1")
    #expect(try gradebook.result(like: new) == nil)
    let broken = try gradebook.grade("d1", [5], outcome: "labError")
    #expect(try gradebook.result(like: new)?.identity == broken)
    let wanted = try #require(try gradebook.grade("d1", [5, 0]))
    let other = try gradebook.begin(Samples.attempt("d1", seeds: 1)).required()
    try gradebook.finish(other, AttemptEnd(outcome: "passed"))
    let rejudging = try gradebook.rejudge(week: "week1", reason: "a scenario was wrong")
    let anew = try gradebook.grade("d1", [1], rejudging: rejudging.id)
    try gradebook.grade("d1", [], isRegrade: true, outcome: "labError")
    #expect(try gradebook.result(like: new)?.identity == wanted)
    #expect(try gradebook.result(like: Samples.attempt("d1", rejudging: rejudging.id))?.identity == anew)
  }

  @Test("what an interrupted attempt had finished is taken over by the next, once")
  func interrupted() throws {
    let gradebook = try Gradebook(file: Samples.file())
    let gone = ProcessIdentity(number: 1, startTicks: -5)
    for round in 0..<3 {
      guard case .begun(let open) = try gradebook.begin(Samples.attempt("d1"), isRegrade: false, by: gone)
      else {
        Issue.record("did not begin")
        return
      }
      #expect(open.takenOver == (0..<round).map { Samples.score("1A.\($0)", 5) })
      try gradebook.record(Samples.score("1A.\(round)", 5), attempt: open)
    }
    #expect(try gradebook.classRecords().results.isEmpty)
    let last = try gradebook.begin(Samples.attempt("d1")).required()
    guard case .running = try gradebook.begin(Samples.attempt("d1")) else {
      Issue.record("two at once")
      return
    }
    try gradebook.finish(last, AttemptEnd(outcome: "passed"))
    try gradebook.finish(last, AttemptEnd(outcome: "failed"))
    #expect(throws: GradebookError.self) {
      try gradebook.record(Samples.score("1A.9", 5), attempt: last)
    }
    let result = try #require(try gradebook.classRecords().results[.init(week: "week1", digest: "d1")])
    #expect(result[0].pointsByStage == ["1A": 15])
    #expect(result[0].outcome == "passed")
  }

  @Test("the newest attempt counts, but never one that an error in lab ended")
  func newestCounts() throws {
    let gradebook = try Gradebook(file: Samples.file())
    let work = ClassRecords.Work(week: "week1", digest: "d1")
    try gradebook.grade("d1", [], outcome: "labError")
    #expect(try gradebook.classRecords().results[work] == nil)
    #expect(try gradebook.classRecords().labErrors == [work])
    try gradebook.grade("d1", [3])
    try gradebook.grade("d1", [5, 5], isRegrade: true)
    try gradebook.grade("d1", [], isRegrade: true, outcome: "labError")
    #expect(try gradebook.classRecords().results[work]?.first?.pointsByStage == ["1A": 10])
    #expect(try gradebook.attempts(at: "d1", week: "week1").count == 4)
  }

  @Test("a rejudging counts once it is applied, all at once, and never if it is dropped")
  func rejudging() throws {
    let gradebook = try Gradebook(file: Samples.file())
    let works = ["d1", "d2"].map { ClassRecords.Work(week: "week1", digest: $0) }
    func points(_ assumed: Rejudging? = nil) throws -> [Int?] {
      let results = try gradebook.classRecords(assuming: [assumed].compactMap { $0 }).results
      return works.map { results[$0]?.first?.pointsByStage["1A"] }
    }
    for digest in ["d1", "d2"] { try gradebook.grade(digest, [1]) }

    let dropped = try gradebook.rejudge(week: "week1", reason: "a scenario was wrong")
    #expect(try gradebook.rejudge(week: "week1", reason: "again").id == dropped.id)
    try gradebook.grade("d1", [2], rejudging: dropped.id)
    #expect(try gradebook.grade("d1", [9], rejudging: dropped.id) == nil)
    #expect(try points() == [1, 1])
    #expect(try points(dropped) == [2, 1])
    try gradebook.drop(dropped, reason: "it was right")
    #expect(try points() == [1, 1])

    let applied = try gradebook.rejudge(week: "week1", reason: "another was wrong")
    for digest in ["d1", "d2"] { try gradebook.grade(digest, [4], rejudging: applied.id) }
    // Graded after the rejudging's attempt and before it was applied: older than the rejudging.
    try gradebook.grade("d2", [3], isRegrade: true)
    #expect(try points() == [1, 3])
    try gradebook.apply(applied, reason: "seen")
    #expect(try points() == [4, 4])
    #expect(throws: GradebookError.self) { try gradebook.drop(applied, reason: "too late") }
  }

  @Test func `The newest answers of a form apply, also after an older file is graded again or merged`() throws
  {
    let (home, shard) = (try Gradebook(file: Samples.file()), try Gradebook(file: Samples.file()))
    let key = try home.seedKey(week: "week1")
    try shard.adopt(key)
    _ = try shard.receive(Samples.submission("ana", "d1"))
    let submission = try shard.submissions(week: "week1")[0]
    let forms = ["first", "corrected"].map { FormAnswers(tools: $0, time: "2", hours: 2, difficulties: "") }
    for answers in forms + [forms[0]] { try shard.record(answers, of: submission) }
    #expect(try shard.answers(of: submission) == forms[1])

    let open = try shard.begin(Samples.attempt("d1", key: key.id)).required()
    try shard.finish(open, AttemptEnd(outcome: "failed", message: "m", remarks: []))
    let file = try #require(try shard.attemptFile(open.identity)).write(into: Scratch.folder())
    try home.merge(AttemptFile(reading: file))
    #expect(try home.answers(of: home.submissions(week: "week1")[0]) == forms[1])
  }

  // MARK: Merging

  @Test("attempts of another machine come in with their submissions; twice is the same as once")
  func merging() throws {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("shard-\(UUID())")
    let (home, shard) = (try Gradebook(file: Samples.file()), try Gradebook(file: Samples.file()))
    let key = try home.seedKey(week: "week1")
    try shard.adopt(key)
    let new = Samples.submission("ana", "d1")
    _ = try shard.receive(new)
    let open = try shard.begin(Samples.attempt("d1", key: key.id)).required()
    #expect(try shard.attemptFile(open.identity) == nil)
    try shard.record(Samples.score("1A.0", 4), attempt: open)
    try shard.finish(open, AttemptEnd(outcome: "failed", message: "m", remarks: ["r"]))
    let written = try #require(try shard.attemptFile(open.identity)).write(into: folder)
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == [written.lastPathComponent])

    let read = try AttemptFile(reading: written)
    #expect(read.submissions == [new])
    #expect(try home.merge(read))
    let after = try home.changes().count
    #expect(try !home.merge(read))
    #expect(try home.changes().count == after)
    #expect(try home.attempts(at: "d1", week: "week1") == [read.attempt])
    #expect(try home.files(of: "d1") == new.files)
    #expect(throws: GradebookError.self) { try Gradebook(file: Samples.file()).merge(read) }
    try Data("{\"schema\": 99}".utf8).write(to: written)
    #expect(throws: GradebookError.self) { try AttemptFile(reading: written) }
  }

  @Test("files that a student went back to stay the last, though those in between are merged after them")
  func mergingWhatCameAgain() throws {
    let (home, shard) = (try Gradebook(file: Samples.file()), try Gradebook(file: Samples.file()))
    let key = try home.seedKey(week: "week1")
    try shard.adopt(key)
    for (time, digest) in ["d1", "d2", "d1"].enumerated() {
      _ = try shard.receive(Samples.submission("ana", digest, receivedMilliseconds: time))
    }
    for digest in ["d1", "d2"] {
      let open = try shard.begin(Samples.attempt(digest, key: key.id)).required()
      try shard.finish(open, AttemptEnd(outcome: "passed"))
      try home.merge(try #require(try shard.attemptFile(open.identity)))
    }
    #expect(try home.submissions(week: "week1").map(\.digest) == ["d1", "d2", "d1"])
  }
}
