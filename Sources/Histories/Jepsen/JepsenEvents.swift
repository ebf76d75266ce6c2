import Checkers

/// The invocation or the completion of a client's operation.
struct JepsenEvent {
  enum Kind: String { case invoke, ok, fail, info }

  let line: Int
  let process: Int
  let kind: Kind
  let function: String
  let value: EDN
  /// The `:key` of a key-value history in Porcupine's style.
  var key: EDN?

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
  ///   - describe: An operation in words, for errors.
  ///   - input: What an event asks for. It also reads `:ok` events, which must repeat their invocation.
  ///   - output: The result in an `:ok` event.
  func operations<Input: Equatable, Output>(
    describe: @escaping (Input) -> Text, input: (JepsenEvent) throws(HistoryFileError) -> Input,
    output: (JepsenEvent) throws(HistoryFileError) -> Output
  ) throws(HistoryFileError) -> History<Input, Output> {
    var calls = CallsAndEnds<Input, Output>(file: file, describe: describe)
    var functions: [Int: String] = [:]
    for event in events {
      let outcome: Outcome<Output>
      switch event.kind {
      case .invoke:
        try calls.call(input(event), by: event.process, line: event.line)
        functions[event.process] = event.function
        continue
      case .ok: outcome = .ok(try output(event))
      case .fail:
        outcome = event.function == "read" && event.value == .keyword("timed-out") ? .unknown : .failed
      case .info: outcome = .unknown
      }
      let repeats = event.kind == .ok && (event.value != .nothing || event.key != nil)
      let repeated = repeats ? try input(event) : nil
      try calls.end(
        by: event.process, line: event.line, outcome, freesClient: event.kind != .info, words: event.words
      ) {
        functions[event.process] == event.function && $0 == repeated ?? $0
      }
    }
    return try calls.history()
  }

  func malformed(_ expected: Text, _ value: EDN, line: Int) -> HistoryFileError {
    HistoryFileError(
      file: file, line: line, problem: .malformed(expected: expected, found: found(value.description)))
  }

  /// Reads an operation's `:type`.
  func kind(_ type: EDN, line: Int) throws(HistoryFileError) -> JepsenEvent.Kind {
    guard case .keyword(let name) = type, let kind = JepsenEvent.Kind(rawValue: name) else {
      throw malformed(":invoke, :ok, :fail or :info as :type", type, line: line)
    }
    return kind
  }
}
