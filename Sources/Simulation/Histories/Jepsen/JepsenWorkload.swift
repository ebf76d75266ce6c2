import Checkers

/// A history of a bank, a set, a counter or a mutex, each of which has its own checker in Jepsen.
public struct JepsenWorkload: Sendable, Equatable {
  /// A value with its line, for errors. The line does not count in comparisons.
  struct Value: Equatable {
    let content: EDN
    let line: Int

    static func == (left: Self, right: Self) -> Bool { left.content == right.content }
  }

  struct Request: Equatable {
    let function: String
    let key: String?
    let argument: Value
  }

  enum TypedHistory: Equatable {
    case bank(History<BankChecker.Input, BankChecker.Balances>)
    case set(History<SetChecker.Input, [String]>)
    case counter(History<CounterChecker.Input, Int>)
    case mutex(History<MutexChecker.Input, MutexChecker.Output>)
  }

  /// The operations on one independent key, or all of them.
  struct Object: Equatable {
    let key: String?
    let history: TypedHistory
  }

  let model: HistoryModel
  /// The operations as the file has them.
  let history: History<Request, Value>
  let objects: [Object]
  /// Whether the file marks a counter's final reads. Its other reads are then left out.
  let marksFinalReads: Bool

  /// Checks each key. `allowsStaleReads` applies to `set-full`, and `onlyFinalReads` to a counter whose file does not mark
  /// its final reads.
  public func check(
    bank: BankChecker = BankChecker(), allowsStaleReads: Bool = true, onlyFinalReads: Bool = false
  ) -> Verdict {
    let set: SetChecker = model == .set ? .finalRead : .allReads(allowsStaleReads: allowsStaleReads)
    var result = Verdict.holds
    for object in objects {
      let verdict =
        switch object.history {
        case .bank(let history): bank.check(history)
        case .set(let history): set.check(history)
        case .counter(let history) where onlyFinalReads && !marksFinalReads:
          CounterChecker(readsAreFinal: true).check(history.keepingOnlyFinalReads)
        case .counter(let history): CounterChecker(readsAreFinal: marksFinalReads).check(history)
        case .mutex(let history): MutexChecker().check(history)
        }
      let prefix: Text = object.key.map { "Key \($0): " } ?? ""
      if case .violated(var violation) = verdict {
        violation.seen = prefix + violation.seen
        return .violated(violation)
      }
      if case .undecided(let reason) = verdict, result == .holds {
        result = .undecided(reason: prefix + reason)
      }
    }
    return result
  }

  /// An operation as a diagram shows it.
  static func describe(_ request: Request, returning result: Value?) -> Text {
    func short(_ value: Value) -> String {
      let literal = value.content.literal
      return literal.count > 80 ? literal.prefix(80) + "…" : literal
    }
    let call = request.function + (request.argument.content == .nothing ? "" : "(\(short(request.argument)))")
    guard let result else { return "\(call) → no answer" }
    return request.function == "read" ? "\(call) → \(short(result))" : "\(call) → done"
  }
}
