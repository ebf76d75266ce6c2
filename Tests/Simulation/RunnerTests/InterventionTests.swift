import LabKit
import TestSupport
import Testing

struct InterventionTests {
  /// When the records of a kind happen in a run in which n1 asks n2 and n3 once, at 5 ms.
  private func times(
    _ schedule: [(Int, WorldCommand)], of isMeant: (TraceRecord) -> Bool
  ) throws -> [Int] {
    var (reader, times) = (TraceReader(), [Int]())
    // Commands reach a student's program encoded.
    let sent = try schedule.map { ($0, try WorldCommand(wireBytes: $1.wireBytes)) }
    try reader.read(PictureWorld.trace(sent)) { time, record in
      if isMeant(record) { times.append(time / 1_000) }
    }
    return times
  }

  @Test(arguments: [
    [(0, WorldCommand.cut(from: 1, to: 2, true)), (30, .cut(from: 1, to: 2, false))],
    [(0, .crash(node: 2)), (30, .boot(node: 2))],
  ])
  func `A rescued message arrives once, after its fault and its time`(fault: [(Int, WorldCommand)]) throws {
    func arrivals(after time: Int?) throws -> [Int] {
      let rescue = time.map {
        (0, WorldCommand.intervene(.deliver(LinkMessage(from: 1, to: 2, number: 1), afterMicroseconds: $0)))
      }
      return try times([rescue].compactMap(\.self) + fault) {
        if case .delivered(2, 1, _, _) = $0 { true } else { false }
      }
    }
    #expect(try arrivals(after: nil).isEmpty)
    #expect(try arrivals(after: 0).map((30...40).contains) == [true])
    #expect(try arrivals(after: 70_000) == [70])
  }

  @Test func `Only the crashes at one time are skipped`() throws {
    let schedule: [(Int, WorldCommand)] = [
      (0, .intervene(.skipCrashes(atMicroseconds: 20_000))), (20, .crash(node: 1)), (20, .crash(node: 2)),
      (30, .crash(node: 3)),
    ]
    #expect(try times(schedule) { if case .crashed = $0 { true } else { false } } == [30])
  }

  @Test func `A kept timer fires again and again`() throws {
    let keep = Intervention.keepTimer(node: 1, timer: "go", delayMicroseconds: 30_000, afterMicroseconds: 0)
    let firings = try times([(0, .intervene(keep))]) {
      if case .timerFired(1, "go") = $0 { true } else { false }
    }
    #expect(firings == [5, 35, 65, 95])
  }
}
