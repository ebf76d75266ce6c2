import LabKit
import Runner

/// The offsets that consumers commit, each with what they had received by then.
struct ConsumerSteps {
  /// The first record that places an order, or the first that closes it. Any later one may need no work.
  struct NewEvent {
    let order: String
    let offset: Int
    /// The step that first received it.
    let arrival: Int
  }

  struct Commit {
    let step: HandlerStep
    let effect: Int
    let partition: Partition
    let offset: Int
    /// The highest offset from which the log has told a consumer to continue.
    let receivedOffset: Int
    /// Those that no earlier commit has covered.
    let newEvents: [NewEvent]
  }

  private(set) var commits: [Commit] = []
  private var received: [Partition: Int] = [:]
  private var uncommitted: [Partition: [NewEvent]] = [:]
  private var isClosed: [String: Bool] = [:]

  init(_ run: RunSteps) {
    var requests: [Int: LogRequest] = [:]
    var answers: [Int: (request: LogRequest, reply: LogReply)] = [:]
    var nextStep = 0
    for sent in run.messages(ServiceMessage.self) {
      while nextStep <= sent.step.index {
        if let answer = answers[nextStep] { receive(answer.reply, to: answer.request, in: nextStep) }
        nextStep += 1
      }
      if case .answer(let reply, _) = sent.message, let request = requests[sent.step.index] {
        for arrival in sent.arrivals { answers[arrival] = (request, reply) }
      }
      guard case .ask(let request, _) = sent.message else { continue }
      for arrival in sent.arrivals { requests[arrival] = request }
      guard case .commit(let group, _, _, let offsets) = request else { continue }
      for (number, offset) in offsets.sorted(by: <) {
        let partition = Partition(group.topic, number)
        commits.append(
          Commit(
            step: sent.step, effect: sent.effect, partition: partition, offset: offset,
            receivedOffset: received[partition] ?? 0,
            newEvents: uncommitted[partition, default: []].filter { $0.offset < offset }))
        uncommitted[partition]?.removeAll { $0.offset < offset }
      }
    }
  }

  private mutating func receive(_ reply: LogReply, to request: LogRequest, in step: Int) {
    if case .committed(let group) = request, case .offsets(let offsets) = reply {
      received.merge(offsets.map { (Partition(group.topic, $0), $1) }, uniquingKeysWith: max)
    }
    // The answer to a poll beyond the end only repeats its offset.
    guard case .poll(let partition, let start, _) = request, case .records(let records, let next) = reply,
      next != start
    else { return }
    received[partition] = max(next, received[partition] ?? 0)
    for record in records {
      guard let event = OrderEvent(record), isClosed[record.key] != true else { continue }
      let closes = if case .placed = event { false } else { true }
      guard isClosed.updateValue(closes, forKey: record.key) != closes else { continue }
      uncommitted[partition, default: []].append(
        NewEvent(order: record.key, offset: record.offset, arrival: step))
    }
  }
}
