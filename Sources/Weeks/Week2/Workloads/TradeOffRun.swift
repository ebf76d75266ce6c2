import LabKit
import Runner
import Workloads

/// One mode of a store, measured.
final class TradeOffRun: Workload {
  let trial: Trial
  private let mode: TradeOffChart.Mode
  private let key = StoreClients.key(0)
  private var holders: [Int] = []
  private var context = CausalContext.none
  private var written = 0

  init(_ trial: Trial, _ mode: TradeOffChart.Mode) {
    self.trial = trial
    self.mode = mode
  }

  func figures() throws -> TradeOffChart.Figures {
    holders = try locate()
    var figures = TradeOffChart.Figures()
    try measureTime(&figures)
    try measurePartition(&figures)
    try measureReads(&figures)
    return figures
  }

  private func locate() throws -> [Int] {
    let (_, reply) = try wait(for: trial.send(StoreRequest.locate(key), to: 1))
    guard case .replicas(let nodes)? = reply else {
      throw NotExercised("n1 did not report the replicas of a key")
    }
    return nodes.map(\.number)
  }

  // MARK: The three parts

  private func measureTime(_ figures: inout TradeOffChart.Figures) throws {
    keepFar(holders[0], TradeOffChart.farMilliseconds)
    let near = trial.nodes.filter { $0 != holders[0] }
    var times: (gets: [Int], puts: [Int]) = ([], [])
    for _ in 0..<TradeOffChart.requests {
      if let time = try put(through: trial.choices.element(of: near)) { times.puts.append(time) }
      if let time = try get(through: trial.choices.element(of: near)) { times.gets.append(time) }
    }
    figures.getMilliseconds = median(times.gets)
    figures.putMilliseconds = median(times.puts)
    trial.setAllLinks(LinkProfile())
  }

  private func measurePartition(_ figures: inout TradeOffChart.Figures) throws {
    let few = [holders[0]] + trial.nodes.filter { !holders.contains($0) }.prefix(1)
    let many = trial.nodes.filter { !few.contains($0) }
    trial.partition([few, many])
    func percent(_ side: [Int]) throws -> Int {
      var succeeded = 0
      let rounds = TradeOffChart.requests / 4
      for _ in 0..<rounds {
        if try put(through: trial.choices.element(of: side)) != nil { succeeded += 1 }
        if try get(through: trial.choices.element(of: side)) != nil { succeeded += 1 }
      }
      return succeeded * 100 / (2 * rounds)
    }
    figures.manyPercent = try percent(many)
    figures.fewPercent = try percent(few)
    trial.heal()
    try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
  }

  /// One client writes, one write after the other; four read all the time, and messages come late.
  private func measureReads(_ figures: inout TradeOffChart.Figures) throws {
    // What came before is known to all, by the widest request that there is.
    _ = try wait(for: trial.send(StoreRequest.get(key, .strict(holders.count)), to: holders[0]))
    try trial.advance(milliseconds: StoreBounds.answerMilliseconds)
    trial.setAllLinks(
      LinkProfile(delayMicroseconds: 1_000...150_000, lossPartsPerMillion: 100_000))
    var write: (request: SentRequest, number: Int, end: Int)?
    var reads: [(request: SentRequest, floor: Int, seen: Int, end: Int)] = []
    var (finished, seen) = (0, 0)
    while figures.reads < 4 * TradeOffChart.requests {
      if let open = write, open.request.isAnswered || trial.nowMilliseconds > open.end {
        if reply(to: open.request) == .stored { finished = open.number }
        write = nil
      }
      if write == nil {
        let request = send(through: trial.choices.element(of: Array(trial.nodes)))
        write = (request, written, trial.nowMilliseconds + StoreBounds.answerMilliseconds)
      }
      for read in reads where read.request.isAnswered {
        guard case .found(let versions, let context)? = reply(to: read.request) else { continue }
        let newest = versions.map(\.write.number).max() ?? 0
        figures.reads += 1
        if newest < read.floor { figures.stale += 1 }
        if newest < read.seen { figures.backward += 1 }
        if newest >= seen { (seen, self.context) = (newest, context) }
      }
      reads.removeAll { $0.request.isAnswered || trial.nowMilliseconds > $0.end }
      while reads.count < 4 {
        let request = trial.send(
          StoreRequest.get(key, mode.read), to: trial.choices.element(of: Array(trial.nodes)), client: 2)
        reads.append((request, finished, seen, trial.nowMilliseconds + StoreBounds.answerMilliseconds))
      }
      guard trial.nowMilliseconds < 600_000 else { return }
      try trial.pass(milliseconds: 50, stopsOnReply: true)
    }
  }

  // MARK: Asking

  private func send(through node: Int) -> SentRequest {
    written += 1
    let version = StoreVersion(WriteID(client: 1, number: written), "v\(written)")
    return trial.send(StoreRequest.put(key, version, context, mode.write), to: node)
  }

  /// How long a put took; nil if it did not succeed.
  private func put(through node: Int) throws -> Int? {
    let (time, reply) = try wait(for: send(through: node))
    return reply == .stored ? time : nil
  }

  /// How long a get took; nil if it did not succeed.
  private func get(through node: Int) throws -> Int? {
    let (time, reply) = try wait(for: trial.send(StoreRequest.get(key, mode.read), to: node))
    guard case .found(_, let context)? = reply else { return nil }
    self.context = context
    return time
  }

  private func wait(for request: SentRequest) throws -> (milliseconds: Int, reply: StoreReply?) {
    let start = trial.nowMicroseconds
    _ = try trial.advance(
      until: { request.isAnswered }, withinMilliseconds: StoreBounds.answerMilliseconds)
    guard let time = request.replyMicroseconds else { return (StoreBounds.answerMilliseconds, nil) }
    return ((time - start) / 1_000, reply(to: request))
  }

  private func reply(to request: SentRequest) -> StoreReply? {
    try? request.reply()
  }

  private func median(_ times: [Int]) -> Int? {
    times.isEmpty ? nil : times.sorted()[times.count / 2]
  }

  private func keepFar(_ node: Int, _ milliseconds: Int) {
    let profile = LinkProfile(delayMicroseconds: (milliseconds * 1_000)...(milliseconds * 1_000 + 5_000))
    for other in trial.nodes where other != node {
      trial.command(.setLink(from: node, to: other, profile))
      trial.command(.setLink(from: other, to: node, profile))
    }
  }
}
