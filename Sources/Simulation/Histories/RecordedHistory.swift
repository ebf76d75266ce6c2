import Checkers

/// What an object in a file does.
public enum HistoryModel: String, Sendable, CaseIterable, CustomStringConvertible {
  case register
  case keyValue = "kv"
  case set, queue, log
  /// Transactions that append to lists and read them.
  case listAppend = "list-append"
  /// Transactions that write and read registers.
  case readWriteRegister = "rw-register"
  /// Jepsen's workloads of these names.
  case bank, counter, mutex
  /// Jepsen's set that is read while it grows.
  case setFull = "set-full"

  /// Whether its operations are transactions, which have an isolation level.
  public var hasTransactions: Bool { self == .listAppend || self == .readWriteRegister }

  public var description: String { rawValue }
}

/// How a history is written down.
public enum HistoryFormat: String, Sendable, CaseIterable, CustomStringConvertible {
  /// Jepsen's `history.edn`.
  case edn
  /// Jepsen's `history.txt` and `jepsen.log`.
  case text
  /// `text`, of a compare-and-set register.
  case etcd
  /// `edn`, of a key-value store.
  case keyValue = "kv"
  /// The project's own JSON lines, or Jepsen's events as elle-cli reads them (history-format.md).
  case json

  public var description: String { rawValue }
}

/// A history out of a file, with what it is a history of.
public enum RecordedHistory: Sendable, Equatable {
  case register(RegisterHistory)
  /// A key-value store that answers `absent` where nothing was put.
  case keyValue(KeyValueHistory, absent: String?)
  case set(SetHistory)
  case queue(QueueHistory)
  case log(LogHistory)
  /// Independent registers, each with a key.
  case registers(KeyValueHistory, initial: String?)
  /// Registers whose values are of any type, as EDN literals.
  case literalRegisters(KeyValueHistory, initial: String?)
  /// One of Jepsen's workloads that has its own checker.
  case workload(JepsenWorkload)
  case listAppend(TransactionHistory<ListStep>)
  case readWriteRegister(TransactionHistory<RegisterStep>)

  /// What the object does.
  public var model: HistoryModel {
    switch self {
    case .register, .registers, .literalRegisters: .register
    case .workload(let workload): workload.model
    case .keyValue: .keyValue
    case .set: .set
    case .queue: .queue
    case .log: .log
    case .listAppend: .listAppend
    case .readWriteRegister: .readWriteRegister
    }
  }

  /// How many operations there are.
  public var count: Int {
    switch self {
    case .register(let history): history.operations.count
    case .keyValue(let history, _), .registers(let history, _), .literalRegisters(let history, _):
      history.operations.count
    case .workload(let workload): workload.history.operations.count
    case .set(let history): history.operations.count
    case .queue(let history): history.operations.count
    case .log(let history): history.operations.count
    case .listAppend(let history): history.transactions.count
    case .readWriteRegister(let history): history.transactions.count
    }
  }

  /// Judges whether the history is linearizable, taking at most about `budget` steps of the model.
  /// A workload with its own checker gets that checker's defaults.
  public func check(budget: Int = Linearizability<RegisterModel>.standardBudget) -> Verdict {
    switch self {
    case .register(let history): Linearizability(RegisterModel()).check(history, budget: budget)
    case .keyValue(let history, _), .registers(let history, _), .literalRegisters(let history, _):
      Linearizability(keyValueModel).check(history, budget: budget)
    case .workload(let workload): workload.check()
    case .set(let history): Linearizability(SetModel()).check(history, budget: budget)
    case .queue(let history): Linearizability(QueueModel()).check(history, budget: budget)
    case .log(let history): Linearizability(LogModel()).check(history, budget: budget)
    case .listAppend, .readWriteRegister: check(isolation: .strictSerializable)
    }
  }

  /// The model of a history that is stored as keys and values.
  var keyValueModel: KeyValueModel {
    switch self {
    case .keyValue(_, let initial), .registers(_, let initial): KeyValueModel(initial: initial)
    case .literalRegisters(_, let initial): KeyValueModel(initial: initial, quotesValues: false)
    default: KeyValueModel()
    }
  }

  /// The same history of registers that hold a value at first, or nil if it is of another model.
  public func starting(at value: Int) -> RecordedHistory? {
    if case .registers(let history, _) = self { return .registers(history, initial: String(value)) }
    if case .literalRegisters(let history, _) = self {
      return .literalRegisters(history, initial: String(value))
    }
    guard case .register(let history) = self else { return nil }
    let time = min(0, history.operations.first?.call ?? 0) &- 1
    let write = Operation<RegisterInput, RegisterOutput>(
      id: -1, client: -1, call: time, return: time, input: .write(value), outcome: .ok(.done))
    return (try? History([write] + history.operations)).map(Self.register)
  }
}
