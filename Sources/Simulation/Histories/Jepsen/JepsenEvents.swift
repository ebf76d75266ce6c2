import Checkers

/// The invocation or the completion of a client's operation.
struct JepsenEvent {
  enum Kind: String { case invoke, ok, fail, info }

  let line: Int
  let process: Int?
  let kind: Kind
  let function: String
  let value: EDN
  /// The `:key` of a key-value history in Porcupine's style.
  var key: EDN?
  /// Whether Maelstrom marked it as a read after the system had time to converge.
  var isFinal: Bool = false

  /// The event in an error message.
  var words: Text { key.map { "\(function) of key \($0)" } ?? ":\(function) \(value)" }
}

/// The clients' events in one of Jepsen's files, in the order of time.
struct JepsenEvents {
  let file: String
  var events: [JepsenEvent] = []

  /// Pairs each invocation with its completion.
  ///
  /// - Parameters:
  ///   - isStrict: Whether each completion needs an invocation that it repeats.
  ///   - numbersByLine: Whether an operation's id is its line, instead of its position among the calls.
  ///   - describe: An operation in words, for errors.
  ///   - input: What an event asks for. It also reads completions.
  ///   - output: The result in an `:ok` event.
  func operations<Input: Equatable, Output>(
    isStrict: Bool, numbersByLine: Bool = false,
    describe: @escaping (Input) -> Text, input: (JepsenEvent) throws(HistoryFileError) -> Input,
    output: (JepsenEvent) throws(HistoryFileError) -> Output
  ) throws(HistoryFileError) -> History<Input, Output> {
    typealias Call = (function: String, input: Input, outcome: Outcome<Output>)
    var calls = CallsAndEnds<Call>(file: file, isStrict: isStrict) { describe($0.input) }
    for event in events {
      let outcome: Outcome<Output>
      switch event.kind {
      case .invoke:
        try calls.call((event.function, input(event), .unknown), by: event.process, line: event.line)
        continue
      case .ok: outcome = .ok(try output(event))
      case .fail:
        outcome = event.function == "read" && event.value == .keyword("timed-out") ? .unknown : .failed
      case .info: outcome = .unknown
      }
      let repeats = event.kind == .ok && (event.value != .nothing || event.key != nil)
      let repeated = repeats ? try input(event) : nil
      let index = try calls.end(by: event.process, line: event.line, kind: event.kind, words: event.words) {
        $0.function == event.function && $0.input == repeated ?? $0.input
      } input: { () throws(HistoryFileError) -> Call in
        (event.function, try input(event), outcome)
      }
      guard calls.entries[index].input.function == event.function else {
        throw malformed(
          "the completion of :\(calls.entries[index].input.function)", .keyword(event.function),
          line: event.line)
      }
      calls.entries[index].input.outcome = outcome
    }
    return try history(
      of: calls.finish().enumerated().map { index, entry in
        Operation(
          id: numbersByLine ? entry.id : index, client: entry.client, call: entry.call, return: entry.return,
          input: entry.input.input, outcome: entry.input.outcome)
      })
  }

  func history<Input, Output>(of operations: [Operation<Input, Output>]) throws(HistoryFileError) -> History<
    Input, Output
  > {
    do { return try History(operations) } catch {
      throw HistoryFileError(file: file, line: nil, problem: .notAHistory(error))
    }
  }

  var hasInvocations: Bool { events.contains { $0.kind == .invoke } }

  func malformed(_ expected: Text, _ value: EDN, line: Int) -> HistoryFileError {
    HistoryFileError(file: file, line: line, expected: expected, found: value)
  }
}
