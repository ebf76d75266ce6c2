import Checkers

/// What a store may promise of the order of its operations, the strongest first: who keeps one of the first three keeps all
/// after it.
public enum Consistency: String, Sendable, CaseIterable {
  /// Each operation takes effect at one instant between its call and its return.
  case linearizable
  /// One order of all operations explains what clients saw and keeps each client's own.
  case sequential
  /// Causal, and one order of the writes holds for all clients.
  case convergent
  /// Whoever sees a write sees what its client had written and read before.
  case causal
  /// Clients see what they wrote, or what one order of the writes puts after it.
  case readYourWrites = "read-your-writes"
  /// No client goes back in one order of the writes.
  case monotonicReads = "monotonic-reads"
}

/// Why nothing weaker than linearizability can be told of a history.
private struct Untold: Error {
  /// An operation that is neither a read nor the first to write its value; nil if the model has no such operations.
  var operation: Int?

  var reason: Text {
    let limit: Text = """
      It was not found to be linearizable. Weaker guarantees can be checked only for a register or a \
      key-value store whose clients just read and write, and write no value to a key twice
      """
    return operation.map { "\(limit); operation \($0) does otherwise." } ?? "\(limit)."
  }
}

extension RecordedHistory {
  /// Judges whether the store kept a promise. history-format.md says of which histories weaker ones than linearizability can be told.
  public func check(_ promise: Consistency) -> Verdict {
    if model.hasTransactions {
      return promise.isolationLevel.map(check(isolation:))
        ?? .undecided(
          reason: "\(promise.rawValue) is not defined for transactions. Choose a level with --isolation.")
    }
    // The strongest promise has all others in it, also where they could not be told by themselves.
    return promise != .linearizable && check() == .holds ? .holds : judge(promise)
  }

  /// The promises after `broken` that the store kept, as far as that can be told quickly.
  public func kept(after broken: Consistency) -> [Consistency] {
    Consistency.allCases.drop { $0 != broken }.dropFirst().filter { judge($0, budget: 1_000_000) == .holds }
  }

  /// Judges a promise by itself, with a budget for the one that needs a search.
  private func judge(_ promise: Consistency, budget: Int? = nil) -> Verdict {
    do throws(Untold) {
      return switch promise {
      case .linearizable: check()
      case .sequential: SequentialConsistency().check(try registers(), budget: budget)
      case .convergent: CausalConsistency(.convergent).check(try registers())
      case .causal: CausalConsistency(.causal).check(try registers())
      case .readYourWrites: SessionGuarantees([.readYourWrites]).check(try registers())
      case .monotonicReads: SessionGuarantees([.monotonicReads]).check(try registers())
      }
    } catch { return .undecided(reason: error.reason) }
  }

  /// The history as the judges of weaker promises take it.
  private func registers() throws(Untold) -> TransactionHistory<RegisterStep> {
    let transactions: [Transaction<RegisterStep>]
    var texts: [String] = []
    switch self {
    case .register(let history):
      transactions = try history.transactions { input, output -> RegisterStep? in
        switch input {
        case .read:
          if case .value(let value)? = output { .read("register", value) } else { .read("register", nil) }
        case .write(let value): .write("register", value)
        case .compareAndSet: nil
        }
      }
    case .keyValue(let history, let absent), .registers(let history, let absent),
      .literalRegisters(let history, let absent):
      var numbers: [String: Int] = [:]
      func number(_ value: String?) -> Int {
        let text = keyValueModel.describe(state: value).english
        if let known = numbers[text] { return known }
        numbers[text] = texts.count
        texts.append(text)
        return texts.count - 1
      }
      transactions = try history.transactions { input, output -> RegisterStep? in
        switch input {
        case .get(let key):
          if case .value(let value)? = output, value != absent {
            .read(key, number(value))
          } else {
            .read(key, nil)
          }
        // A read of what a key holds at first would not tell whether it was written.
        case .put(let key, let value): value == absent ? nil : .write(key, number(value))
        case .append, .delete, .compareAndSet: nil
        }
      }
    case .set, .queue, .log, .listAppend, .readWriteRegister, .workload: throw Untold()
    }
    do { return try TransactionHistory(transactions, valueNames: texts) } catch {
      // No other rule of transactions can be broken by what is a history of operations.
      if case .valueWrittenTwice(_, _, let operation, _) = error { throw Untold(operation: operation) }
      throw Untold()
    }
  }
}

extension History {
  /// Each operation that may have happened as a transaction of one step, unless there is one that `step` has none for.
  fileprivate func transactions(
    _ step: (Input, Output?) -> RegisterStep?
  ) throws(Untold) -> [Transaction<RegisterStep>] {
    var transactions: [Transaction<RegisterStep>] = []
    for operation in operations {
      if case .failed = operation.outcome { continue }
      guard let step = step(operation.input, operation.output) else { throw Untold(operation: operation.id) }
      transactions.append(
        Transaction(
          id: operation.id, client: operation.client, call: operation.call, return: operation.return,
          steps: [step], outcome: operation.output == nil ? .unknown : .committed))
    }
    return transactions
  }
}
