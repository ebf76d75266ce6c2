import Checkers

extension RecordedHistory {
  /// The operations or transactions that a violation names as T1, T2 and so on, for a report to draw.
  public func operations(namedIn violation: Violation) -> [Contradiction.Operation] {
    let named = Set(violation.seen.values)
    func shown<Input, Output>(_ history: History<Input, Output>, _ describe: (Input, Output?) -> Text)
      -> [Contradiction.Operation]
    {
      history.operations.filter { named.contains("T\($0.id)") }.map {
        Contradiction.Operation(
          id: $0.id, client: $0.client, callMicroseconds: $0.call, returnMicroseconds: $0.return,
          words: Text(verbatim: "T\($0.id): ") + describe($0.input, $0.output))
      }
    }
    func shown<Step>(_ history: TransactionHistory<Step>, _ words: (Step) -> String) -> [Contradiction
      .Operation]
    {
      history.transactions.filter { named.contains("T\($0.id)") }.map {
        Contradiction.Operation(
          id: $0.id, client: $0.client, callMicroseconds: $0.call, returnMicroseconds: $0.return,
          words: Text(verbatim: "T\($0.id): " + $0.steps.map(words).joined(separator: ", "))
            + $0.outcome.remark)
      }
    }
    return switch self {
    case .register(let history): shown(history, RegisterModel().describe)
    case .registers(let history, _), .keyValue(let history, _), .literalRegisters(let history, _):
      shown(history, keyValueModel.describe)
    case .workload(let workload): shown(workload.history, JepsenWorkload.describe)
    case .set, .queue, .log: []
    case .listAppend(let history): shown(history) { $0.words(naming: history.name) }
    case .readWriteRegister(let history): shown(history) { $0.words(naming: history.name) }
    }
  }
}

extension TransactionOutcome {
  fileprivate var remark: Text {
    switch self {
    case .committed: ""
    case .aborted: " (aborted)"
    case .unknown: " (unknown)"
    }
  }
}

extension ListStep {
  fileprivate func words(naming name: (Int) -> String) -> String {
    switch self {
    case .append(let key, let value): "append(\(key), \(name(value)))"
    case .read(let key, let list):
      "read(\(key)) → " + (list.map { "[" + $0.map(name).joined(separator: ", ") + "]" } ?? "?")
    }
  }
}

extension RegisterStep {
  fileprivate func words(naming name: (Int) -> String) -> String {
    switch self {
    case .write(let key, let value): "write(\(key), \(name(value)))"
    case .read(let key, let value): "read(\(key)) → " + (value.map(name) ?? "nil")
    }
  }
}
