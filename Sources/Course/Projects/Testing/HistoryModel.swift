import Checkers
@_spi(Checker) import LabKit
import Runner

/// Hands a project's client history to one of the course's checkers.
package enum HistoryModel: Sendable {
  case linearizable
  case transactions(IsolationLevel)

  typealias Entry = Checkers.Operation<[ProjectHistoryEntry.Step], Void>

  package init?(_ name: String) {
    if name == ProjectManifest.linearizable {
      self = .linearizable
    } else if let level = IsolationLevel.allCases.first(where: { String(describing: $0) == name }) {
      self = .transactions(level)
    } else {
      return nil
    }
  }

  package var requirement: Requirement {
    switch self {
    case .linearizable: .linearizableHistory
    case .transactions(let level): level.requirement
    }
  }

  /// Throws `Undecided` if the entries do not fit the checker.
  func check(_ entries: [Entry], in trial: Trial) throws -> Verdict {
    do {
      guard case .transactions(let level) = self else {
        trial.clientOperations = try entries.map(Self.keyValueOperation)
        return Linearizability(KeyValueModel()).check(try KeyValueHistory(trial.clientOperations))
      }
      if entries.flatMap(\.input).contains(where: { [.append, .readList].contains($0.kind) }) {
        return ListAppendIsolation(level).check(
          try TransactionHistory(Self.transactions(entries, Self.listStep)))
      }
      return RegisterIsolation(level).check(
        try TransactionHistory(Self.transactions(entries, Self.registerStep)))
    } catch let error as TransactionHistoryError {
      throw Undecided("The history cannot be checked: \(error.text)")
    }
  }

  private static func keyValueOperation(_ entry: Entry) throws
    -> Checkers.Operation<KeyValueInput, KeyValueOutput>
  {
    guard let step = entry.input.first, entry.input.count == 1, step.kind != .readList else {
      throw Undecided(
        "For linearizability, each entry of the history needs exactly one step, which must not read a list.")
    }
    let value = step.values.first
    let (input, output): (KeyValueInput, KeyValueOutput) =
      switch step.kind {
      case .read, .readList: (.get(step.key), .value(value))
      case .write: (.put(step.key, value ?? ""), .done)
      case .append: (.append(step.key, value ?? ""), .done)
      case .delete: (.delete(step.key), .done)
      case .swapped, .notSwapped:
        (
          .compareAndSet(step.key, expected: step.values.dropFirst().first, new: value ?? ""),
          .swapped(step.kind == .swapped)
        )
      }
    let outcome: Checkers.Outcome<KeyValueOutput> =
      switch entry.outcome {
      case .ok: .ok(output)
      case .failed: .failed
      case .unknown: .unknown
      }
    return Checkers.Operation(
      id: entry.id, client: entry.client, call: entry.call, return: entry.return, input: input,
      outcome: outcome)
  }

  private static func transactions<Converted: TransactionStep>(
    _ entries: [Entry],
    _ convert: (ProjectHistoryEntry.Step, _ values: [Int], _ isAnswered: Bool) -> Converted?
  ) throws -> [Transaction<Converted>] {
    try entries.map { entry in
      let outcome: TransactionOutcome =
        switch entry.outcome {
        case .ok: .committed
        case .failed: .aborted
        case .unknown: .unknown
        }
      let steps = try entry.input.map { step in
        let values = step.values.compactMap { Int($0) }
        guard values.count == step.values.count, let converted = convert(step, values, outcome == .committed)
        else {
          throw Undecided(
            "Transactions must either read and write integers, or append integers and read lists. A step on the key \(Text(fromProgram: step.key)) does something else."
          )
        }
        return converted
      }
      return Transaction(
        id: entry.id, client: entry.client, call: entry.call, return: entry.return, steps: steps,
        outcome: outcome)
    }
  }

  private static func listStep(_ step: ProjectHistoryEntry.Step, _ values: [Int], _ isAnswered: Bool)
    -> ListStep?
  {
    if step.kind == .readList { return .read(step.key, isAnswered ? values : nil) }
    return step.kind == .append ? values.first.map { .append(step.key, $0) } : nil
  }

  private static func registerStep(_ step: ProjectHistoryEntry.Step, _ values: [Int], _: Bool)
    -> RegisterStep?
  {
    if step.kind == .read { return .read(step.key, values.first) }
    return step.kind == .write ? values.first.map { .write(step.key, $0) } : nil
  }
}
