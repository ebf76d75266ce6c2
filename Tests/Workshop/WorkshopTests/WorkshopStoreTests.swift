import Foundation
import TestSupport
import Testing
import WorkshopAPI
import WorkshopServer

struct WorkshopStoreTests {
  private let folder: URL
  private let store: WorkshopStore
  private let ana: Participant
  private let bo: Participant
  private let start: Date = Date(timeIntervalSince1970: 1_800_000_000)

  init() throws {
    folder = try Scratch.folder()
    store = try WorkshopStore(file: folder.path + "/workshop.sqlite")
    try store.add(students: ["ana", "bo"])
    (ana, bo) = try (store.participants()[0], store.participants()[1])
  }

  @discardableResult private func send(_ text: String, from sender: Participant, minute: Double = 0) throws
    -> Int64
  {
    try store.store(
      Data(text.utf8), from: sender, work: "hw1", stage: "1A", at: start + 60 * minute, floodLimit: 2
    ).number
  }

  @Test(arguments: ["7K2M1-9XQ40", "7k2m19xq40", " 7k2ml – 9xq4o\r\n", "７Ｋ２ＭＩ－９ＸＱ４０"])
  func `A code is read as people type it`(typed: String) {
    #expect(Secrets.code(typedAs: typed) == "7K2M1-9XQ40")
  }

  @Test func `No file has a token, and a new code ends the tokens of its student alone`() throws {
    let tokens = try [ana, bo].map { try store.newToken(for: $0, at: start) }
    #expect(try tokens.map(store.participant(withToken:)) == [ana, bo])
    #expect(try LabProcess.shell("grep -r \(tokens[0]) .", in: folder).status == 1)
    let code = try store.replaceCode(of: "ana")
    #expect(try tokens.map(store.participant(withToken:)) == [nil, bo])
    #expect(
      try store.participant(withCode: ana.code) == nil && store.participant(withCode: code)?.id == ana.id)
  }

  @Test func `A new code revokes that of a merged participant, and leaves no other in its place`() throws {
    try store.rename(bo, to: "ana")
    #expect(try store.participant(withCode: bo.code)?.id == ana.id)
    _ = try store.replaceCode(of: "ana")
    #expect(try [bo.code, "/\(bo.id)"].compactMap(store.participant(withCode:)) == [])
  }

  @Test func `The flood limit is per participant, and a repetition neither counts nor gets a new receipt`()
    throws
  {
    #expect(
      try [send("a", from: ana), send("a", from: ana, minute: 1), send("b", from: ana, minute: 20)] == [
        1, 1, 2,
      ])
    let refusal = #expect(throws: Refusal.self) { try send("c", from: ana, minute: 45.5) }
    #expect(refusal?.status == 429 && refusal?.message.values == ["2", "15"])
    #expect(
      try [
        send("b", from: ana, minute: 46), send("a", from: bo, minute: 46), send("a", from: ana, minute: 60),
      ] == [2, 3, 4])
  }

  @Test func `Uploads over the hourly limit share the next free turn`() {
    let receipts = [0, 20, 30, 40, 70, 200].map {
      Receipt(
        number: Int64($0), work: "hw1", receivedMilliseconds: 1_800_000_000_000 + 60_000 * $0, sha256: "")
    }
    let limit = HourlyLimit(2, receipts: receipts)
    let minutes = receipts.map {
      limit.delay(of: $0, at: $0.received).map { $0.timeIntervalSince(start) / 60 }
    }
    #expect(minutes == [nil, nil, 60, 60, 80, nil])
    #expect(
      limit.delay(of: receipts[2], at: start + 3_600) == nil
        && limit.submissionsLeft(at: receipts[5].received) == 1)
  }

  @Test func `Each student's newest upload is graded first`() throws {
    for (text, sender) in [("a", ana), ("b", bo), ("c", ana)] { try send(text, from: sender) }
    #expect(Upload.inGradingOrder(try store.ungradedUploads()).map(\.receipt.number) == [2, 3, 1])
  }

  @Test func `A hand keeps its place, and goes down when its stage is done`() throws {
    _ = try store.newToken(for: ana, at: start)
    var report = ProgressReport(stage: "1B")
    report.doneStages = ["1A"]
    try store.record(report, of: ana, at: start)
    try store.raiseHand(of: ana, question: "first", at: start)
    try store.raiseHand(of: ana, question: "second", at: start + 60)
    try store.raiseHand(of: ana, question: "", at: start + 70)
    try store.record(report, of: ana, at: start)
    let hand = try store.activities()["ana"]?.hand
    #expect(hand?.question == "second" && hand?.time == start)
    report.doneStages.append("1B")
    try store.record(report, of: ana, at: start)
    #expect(try store.activities()["ana"]?.hand == nil)
    // A question about a stage that is done waits for the instructor.
    try store.raiseHand(of: ana, question: "why", at: start)
    try store.record(report, of: ana, at: start)
    #expect(try store.activities()["ana"]?.hand != nil)
  }

  @Test func `Guesses are limited per address and in all, for a minute`() {
    var limiter = GuessLimiter()
    for _ in 0..<GuessLimiter.limitPerAddress { limiter.recordGuess(from: "a", at: start) }
    #expect([limiter.allows("a", at: start + 59), limiter.allows("b", at: start + 59)] == [false, true])
    for number in GuessLimiter.limitPerAddress..<GuessLimiter.totalLimit {
      limiter.recordGuess(from: "\(number)", at: start)
    }
    #expect([limiter.allows("b", at: start + 59), limiter.allows("a", at: start + 60)] == [false, true])
  }
}
