import Checkers

extension JepsenEvents {
  private typealias Entry = Operation<JepsenWorkload.Request, JepsenWorkload.Value>

  /// Reads a bank, a set, a counter or a mutex. Other functions are ignored, as Jepsen's checkers ignore them.
  func workload(_ model: HistoryModel) throws(HistoryFileError) -> JepsenWorkload {
    let functions = model.functions ?? []
    // Maelstrom's counters are eventually consistent.
    let isEventual = model == .counter && events.contains(where: \.isFinal)
    let own = JepsenEvents(
      file: file,
      events: events.filter {
        functions.contains($0.function) && (!isEventual || $0.isFinal || $0.function != "read")
      })
    let hasKeys = own.hasIndependentKeys
    func value(of event: JepsenEvent) -> JepsenWorkload.Value {
      .init(content: hasKeys ? event.value.pair?.second ?? event.value : event.value, line: event.line)
    }
    let history = try own.operations(isStrict: false, numbersByLine: true) {
      (request: JepsenWorkload.Request) in
      Text(verbatim: request.function)
    } input: { (event) throws(HistoryFileError) -> JepsenWorkload.Request in
      .init(
        function: event.function, key: hasKeys ? event.value.pair?.first.literal : nil,
        argument: event.function == "read" ? .init(content: .nothing, line: event.line) : value(of: event))
    } output: { (event) throws(HistoryFileError) -> JepsenWorkload.Value in
      value(of: event)
    }
    let groups = Dictionary(grouping: history.operations, by: \.input.key).values.sorted {
      $0[0].id < $1[0].id
    }
    let objects = try (groups.isEmpty ? [[]] : groups).map {
      (group) throws(HistoryFileError) -> JepsenWorkload.Object in
      .init(key: group.first?.input.key, history: try typed(group, as: model))
    }
    return JepsenWorkload(model: model, history: history, objects: objects, marksFinalReads: isEventual)
  }

  private func typed(_ operations: [Entry], as model: HistoryModel) throws(HistoryFileError)
    -> JepsenWorkload.TypedHistory
  {
    switch model {
    case .bank:
      return .bank(
        try convert(
          operations, expecting: "a whole number or nil for each account", empty: [:], result: balances
        ) { request in
          let ends =
            request.argument.content.entries?.filter { $0.key.name == "from" || $0.key.name == "to" } ?? []
          return request.function == "read" ? .read : .transfer(accounts: ends.compactMap(\.value.name))
        })
    case .counter:
      return .counter(
        try convert(operations, expecting: "a whole number", empty: 0, result: \.wholeNumber) {
          $0.function == "read" ? .read : $0.argument.content.wholeNumber.map { .add($0) }
        })
    case .mutex:
      return .mutex(
        try convert(operations, expecting: "nil", empty: .done) { _ in
          nil
        } input: {
          $0.function == "acquire" ? .acquire : .release
        })
    default:
      return .set(
        try convert(operations, expecting: "a list or set of elements", empty: []) {
          $0.elements?.map(\.literal)
        } input: {
          $0.function == "read" ? .read : .add($0.argument.content.literal)
        })
    }
  }

  /// A map from accounts to balances, or in older tests a vector of balances.
  private func balances(in value: EDN) -> BankChecker.Balances? {
    guard let entries = value.entries ?? value.elements?.enumerated().map({ (EDN.integer($0), $1) }),
      entries.allSatisfy({ $0.value == .nothing || $0.value.wholeNumber != nil })
    else { return nil }
    return Dictionary(entries.map { ($0.key.name ?? "nil", $0.value.wholeNumber) }) { _, last in last }
  }

  /// Converts requests and the results of reads. A read of `nil` and every other operation return `empty`.
  private func convert<Input, Output>(
    _ operations: [Entry], expecting expected: Text, empty: Output, result: (EDN) -> Output?,
    input: (JepsenWorkload.Request) -> Input?
  ) throws(HistoryFileError) -> History<Input, Output> {
    try history(
      of: operations.map { (operation) throws(HistoryFileError) -> Operation<Input, Output> in
        let request = operation.input
        guard let input = input(request) else {
          throw malformed(expected, request.argument.content, line: request.argument.line)
        }
        var outcome: Outcome<Output> = operation.outcome == .failed ? .failed : .unknown
        if let value = operation.output {
          guard
            let output = request.function == "read" && value.content != .nothing
              ? result(value.content) : empty
          else { throw malformed(expected, value.content, line: value.line) }
          outcome = .ok(output)
        }
        return Operation(
          id: operation.id, client: operation.client, call: operation.call, return: operation.return,
          input: input, outcome: outcome)
      })
  }
}
