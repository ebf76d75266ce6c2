import Checkers

/// Collects Elle's workloads, whose values are lists of steps such as `[:append key 3]`, `[:w key 3]` and `[:r key result]`.
struct ElleTransactions {
  /// The invocation or completion of a transaction.
  struct Event {
    let line: Int
    let process: Int?
    let kind: JepsenEvent.Kind
    /// The index of its steps among the tokens.
    let value: Int?
  }

  private let file: String
  /// The first write shows the model, and the events before it wait.
  private var model: HistoryModel?
  private var waiting: [(event: Event, tokens: EDNTokens)] = []
  private var lists: CallsAndEnds<[ListStep]>
  private var registers: CallsAndEnds<[RegisterStep]>
  private var codes: ValueCodes = ValueCodes()

  init(file: String) {
    self.file = file
    lists = CallsAndEnds(file: file, isStrict: false) { _ in "a transaction" }
    registers = CallsAndEnds(file: file, isStrict: false) { _ in "a transaction" }
  }

  mutating func add(_ event: Event, in tokens: EDNTokens) throws(HistoryFileError) {
    switch model {
    case nil:
      waiting.append((event, tokens))
      if let write = tokens.value(at: event.value).steps.first(where: { $0.function != "r" }) {
        try start(write.function == "append" ? .listAppend : .readWriteRegister)
      }
    case .listAppend:
      try lists.add(event, in: tokens, expecting: "[:append key value] or [:r key list]") {
        function, key, value in
        if tokens.isName("append", at: function) {
          return value.map { .append(key, codes.element(at: $0, in: tokens)) }
        }
        guard tokens.isName("r", at: function) else { return nil }
        guard event.kind == .ok else { return .read(key, nil) }
        guard let value else { return .read(key, []) }
        return codes.elements(at: value, in: tokens).map { .read(key, $0) }
      }
    default:
      try registers.add(event, in: tokens, expecting: "[:w key value] or [:r key value]") {
        function, key, value in
        let isRead = tokens.isName("r", at: function)
        if isRead, value == nil || event.kind != .ok { return .read(key, nil) }
        guard isRead || tokens.isName("w", at: function), let value else { return nil }
        let code = codes.code(for: tokens.value(at: value))
        return isRead ? .read(key, code) : .write(key, code)
      }
    }
  }

  mutating func finish(preferring preferred: HistoryModel?) throws(HistoryFileError) -> RecordedHistory {
    if model == nil {
      let readsLists = waiting.contains {
        $0.tokens.value(at: $0.event.value).steps.contains { $0.value.elements != nil }
      }
      try start(preferred == .listAppend || preferred == nil && readsLists ? .listAppend : .readWriteRegister)
    }
    let names = codes.literals
    do {
      return model == .listAppend
        ? .listAppend(try TransactionHistory(lists.transactions(), elementNames: names))
        : .readWriteRegister(try TransactionHistory(registers.transactions(), valueNames: names))
    } catch {
      let reason = error.text { model == .listAppend ? codes.literal(ofElement: $0) : names[$0] }
      throw HistoryFileError(file: file, line: nil, problem: .invalidTransactions(reason))
    }
  }

  private mutating func start(_ model: HistoryModel) throws(HistoryFileError) {
    self.model = model
    for (event, tokens) in waiting { try add(event, in: tokens) }
    waiting = []
  }
}

extension EDN {
  /// The elements that are steps of a transaction.
  var steps: [(function: String, value: EDN)] {
    (elements ?? []).compactMap { step in
      guard let parts = step.elements, let name = parts.first?.name,
        parts.count == 3 && ["r", "w", "append"].contains(name) || parts.count == 2 && name == "r"
      else { return nil }
      return (name, parts.count == 3 ? parts[2] : .nothing)
    }
  }
}

extension CallsAndEnds {
  /// Adds an event. `step` gets the token indices of a step's function and value; the latter is nil for `nil`, and
  /// for a step such as `[:r key]`.
  fileprivate mutating func add<Step: TransactionStep>(
    _ event: ElleTransactions.Event, in tokens: EDNTokens, expecting expected: @autoclosure () -> Text,
    step: (_ function: Int, _ key: String, _ value: Int?) -> Step?
  ) throws(HistoryFileError) where Input == [Step] {
    var steps: [Step] = []
    if let value = event.value, tokens.list[value].kind == .vector {
      steps = try tokens.mapElements(of: value) { (index) throws(HistoryFileError) -> Step in
        guard tokens.list[index].kind == .vector, (2...3).contains(tokens.list[index].count),
          case let key = tokens.index(after: index + 1), case let last = tokens.index(after: key),
          case let hasValue = tokens.list[index].count == 3 && tokens.list[last].kind != .nothing,
          let step = step(index + 1, tokens.value(at: key).keyName, hasValue ? last : nil)
        else {
          throw HistoryFileError(
            file: file, line: event.line, expected: expected(), found: tokens.value(at: index))
        }
        return step
      }
    } else if case let value = tokens.value(at: event.value),
      event.kind == .ok || event.kind == .invoke && value != .nothing
    {
      throw HistoryFileError(
        file: file, line: event.line, expected: "a list of steps, or the operation's function as :f",
        found: value)
    }
    guard event.kind != .invoke else { return try call(steps, by: event.process, line: event.line) }
    let index = try end(by: event.process, line: event.line, kind: event.kind, words: "a transaction") {
      called in
      called.isEmpty || steps.isEmpty
        || called.elementsEqual(steps) { $0.key == $1.key && $0.written == $1.written }
    } input: { () throws(HistoryFileError) -> [Step] in
      steps
    }
    if event.kind == .ok, case let called = entries[index].input, !called.isEmpty,
      !called.lazy.compactMap({ $0.written }).elementsEqual(steps.lazy.compactMap { $0.written })
    {
      throw HistoryFileError(
        file: file, line: event.line, expected: "the writes of its invocation",
        found: tokens.value(at: event.value))
    }
    if event.kind == .ok || entries[index].input.isEmpty { entries[index].input = steps }
  }

  fileprivate mutating func transactions<Step>() -> [Transaction<Step>] where Input == [Step] {
    finish().map {
      Transaction(
        id: $0.id, client: $0.client, call: $0.call, return: $0.return, steps: $0.input,
        outcome: $0.kind == .ok ? .committed : $0.kind == .fail ? .aborted : .unknown)
    }
  }
}
