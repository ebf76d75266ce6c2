import Checkers
import NIOPosix
import Platform
import Synchronization

/// What the clients of a live cluster asked for and were told, and what a checker says of it.
package final class ClientLedger<Input: Sendable, Output: Sendable>: Sendable {
  /// An operation that is under way.
  package struct Open: Sendable {
    /// Counted from 1. A client has one operation open at a time.
    package let client: Int
    fileprivate let place: Int
    /// The operation's number in the history; nil if that is full.
    package var number: Int? { place == .max ? nil : place + 1 }
  }

  private struct State: Sendable {
    var operations: [Operation<Input, Output>] = []
    var nodes: [Int] = []
    var open: Set<Int> = []
    var restingClients: [Int] = []
    var clients = 0
    /// How often an operation has begun or ended.
    var changes = 0
    var judged = Judgement(verdict: .holds, operations: 0, changes: 0, costMicroseconds: 0, atMicroseconds: 0)
    /// One judgement at a time: more of them would only take each other's time.
    var isJudging = false
  }

  private struct Judgement: Sendable {
    var verdict: Verdict
    var operations: Int
    var changes: Int
    var costMicroseconds: Int
    var atMicroseconds: Int
  }

  /// More are not kept: a history that long has been judged, and goes on unjudged.
  private let mostOperations: Int
  private let state = Mutex(State())
  private let judge: (@Sendable (History<Input, Output>) -> Verdict)?
  private let describe: @Sendable (Input, Output?) -> (request: Text, answer: Text)

  /// - Parameter judge: nil where only the end of a run can be judged; then nothing is said to hold.
  package init(
    mostOperations: Int = 200_000, judge: (@Sendable (History<Input, Output>) -> Verdict)?,
    describe: @escaping @Sendable (Input, Output?) -> (request: Text, answer: Text)
  ) {
    self.mostOperations = mostOperations
    self.judge = judge
    self.describe = describe
  }

  /// A client that has nothing under way. It is free again when the operation has ended that it begins.
  package func takeClient() -> Int {
    state.withLock { state in
      if let resting = state.restingClients.popLast() { return resting }
      state.clients += 1
      return state.clients
    }
  }

  /// A client asks a node for something.
  package func begin(_ input: Input, at node: Int) -> Open { begin(input, at: node, by: takeClient()) }

  package func begin(_ input: Input, at node: Int, by client: Int) -> Open {
    state.withLock { state in
      // Within the lock: a client calls after its last return.
      let now = Clock.uptimeMicroseconds
      guard state.operations.count < mostOperations else { return Open(client: client, place: .max) }
      let place = state.operations.count
      state.operations.append(Operation(id: place + 1, client: client, call: now, input: input))
      state.nodes.append(node)
      state.open.insert(place)
      state.changes += 1
      return Open(client: client, place: place)
    }
  }

  /// The client has its answer, or has given up. A `failed` operation has not taken effect and never will.
  package func end(_ operation: Open, _ outcome: Checkers.Outcome<Output>) {
    state.withLock { state in
      let now = Clock.uptimeMicroseconds
      state.restingClients.append(operation.client)
      guard state.open.remove(operation.place) != nil else { return }
      state.operations[operation.place].return = now
      state.operations[operation.place].outcome = outcome
      state.changes += 1
    }
  }

  /// What an operation asked for, by its number in the history; nil if there is none of that number.
  package func input(of number: Int) -> Input? {
    state.withLock { state in
      number > 0 && number <= state.operations.count ? state.operations[number - 1].input : nil
    }
  }

  /// Judges what is new, unless that was done a moment ago and takes long.
  ///
  /// - Parameter startMicroseconds: From when on times are counted, by `Clock`.
  package func summary(since startMicroseconds: Int, holds: Text) async -> HistorySummary {
    await judgeIfDue()
    return state.withLock { state in
      let recent = state.operations.indices.suffix(30).map {
        entry(at: $0, in: state, since: startMicroseconds)
      }
      let count = state.operations.count
      guard judge != nil else {
        return HistorySummary(
          operations: count, open: state.open.count, verdict: .none, text: "\(holds): \(count) operations",
          recent: recent)
      }
      let verdict = state.judged.verdict
      let word: HistorySummary.Word
      let text: Text
      switch verdict {
      case .holds:
        word = count == 0 ? .none : .holds
        text =
          count == 0 ? "no client has asked for anything" : "\(holds): \(state.judged.operations) operations"
      case .violated(let violation): (word, text) = (.violated, violation.text)
      case .undecided(let reason): (word, text) = (.undecided, reason)
      }
      return HistorySummary(
        operations: count, open: state.open.count, verdict: word,
        text: count < mostOperations ? text : "\(text). Later ones are not checked", recent: recent)
    }
  }

  private func entry(at place: Int, in state: State, since startMicroseconds: Int) -> HistorySummary.Entry {
    let operation = state.operations[place]
    let words = describe(operation.input, operation.output)
    let answer: Text? =
      switch operation.outcome {
      case .ok: words.answer
      case .failed: "not accepted"
      case .unknown: operation.return == nil ? nil : "unknown"
      }
    return HistorySummary.Entry(
      number: operation.id, milliseconds: Double((operation.call - startMicroseconds) / 100) / 10,
      tookMilliseconds: operation.return.map { Double(($0 - operation.call) / 10) / 100 },
      node: state.nodes[place], request: words.request, answer: answer)
  }

  private func judgeIfDue() async {
    guard let judge else { return }
    let now = Clock.uptimeMicroseconds
    let news = state.withLock { state -> (operations: [Operation<Input, Output>], changes: Int)? in
      guard !state.isJudging, state.changes > state.judged.changes,
        now - state.judged.atMicroseconds > 20 * state.judged.costMicroseconds
      else { return nil }
      if case .violated = state.judged.verdict { return nil }
      state.isJudging = true
      return (state.operations, state.changes)
    }
    guard let (operations, changes) = news else { return }
    let verdict: Verdict
    var costMicroseconds = 0
    // Not on the event loop that serves who asks, and others with them.
    do {
      (verdict, costMicroseconds) = try await NIOThreadPool.singleton.runIfActive {
        // The wait for a thread is no cost: on a busy machine it would put the next verdict off for minutes.
        let start = Clock.uptimeMicroseconds
        let verdict = judge(try History(operations))
        return (verdict, Clock.uptimeMicroseconds - start)
      }
    } catch {
      verdict = .undecided(reason: Text(describing: error))
    }
    let end = Clock.uptimeMicroseconds
    state.withLock {
      $0.isJudging = false
      $0.judged = Judgement(
        verdict: verdict, operations: operations.count, changes: changes, costMicroseconds: costMicroseconds,
        atMicroseconds: end)
    }
  }
}

extension ClientLedger where Input == String, Output == String {
  /// A ledger of requests and answers in words, which nobody judges.
  package convenience init() {
    self.init(judge: nil) { request, answer in
      (Text(verbatim: request), answer.map { Text(verbatim: $0) } ?? "no answer")
    }
  }
}
