import Checkers

/// Elle's workloads, whose values are lists of steps such as `[:append key 3]`, `[:w key 3]` and `[:r key result]`.
extension JepsenEvents {
  func hasStep(_ name: String) -> Bool {
    events.contains { event in
      guard case .vector(let steps) = event.value else { return false }
      return steps.contains {
        if case .vector(let parts) = $0 { parts.first == .keyword(name) } else { false }
      }
    }
  }

  func listAppends() throws(HistoryFileError) -> TransactionHistory<ListStep> {
    let transactions = try transactions(expecting: "[:append key number] or [:r key list]") {
      function, key, value -> ListStep? in
      switch (function, value) {
      case ("append", .integer(let number)?): return .append(key, number)
      case ("r", nil): return .read(key, nil)
      case ("r", .nothing?): return .read(key, [])
      case ("r", .vector(let elements)?):
        let numbers = elements.compactMap { if case .integer(let number) = $0 { number } else { nil } }
        return numbers.count == elements.count ? .read(key, numbers) : nil
      default: return nil
      }
    }
    do { return try TransactionHistory(transactions) } catch { throw invalid(error) }
  }

  func registerTransactions() throws(HistoryFileError) -> TransactionHistory<RegisterStep> {
    let transactions = try transactions(expecting: "[:w key number] or [:r key number]") {
      function, key, value -> RegisterStep? in
      switch (function, value) {
      case ("w", .integer(let number)?): .write(key, number)
      case ("r", .integer(let number)?): .read(key, number)
      case ("r", nil), ("r", .nothing?): .read(key, nil)
      default: nil
      }
    }
    do { return try TransactionHistory(transactions) } catch { throw invalid(error) }
  }

  /// Each transaction has the number of the line that invokes it. `step` gets no value for a read without a result.
  private func transactions<Step: TransactionStep>(
    expecting expected: Text, step: (_ function: String, _ key: String, _ value: EDN?) -> Step?
  ) throws(HistoryFileError) -> [Transaction<Step>] {
    func steps(of event: JepsenEvent, withResults: Bool) throws(HistoryFileError) -> [Step] {
      guard event.function == "txn" else {
        throw malformed(":txn as :f", .keyword(event.function), line: event.line)
      }
      guard case .vector(let elements) = event.value else {
        throw malformed("a list of steps", event.value, line: event.line)
      }
      return try elements.map { (element) throws(HistoryFileError) -> Step in
        guard case .vector(let parts) = element, parts.count == 3, case .keyword(let function) = parts[0],
          let step = step(function, parts[1].text ?? "nil", function == "r" && !withResults ? nil : parts[2])
        else { throw malformed(expected, element, line: event.line) }
        return step
      }
    }
    let history = try operations { (_: [Step]) in
      "a transaction"
    } input: { (event) throws(HistoryFileError) -> [Step] in
      try steps(of: event, withResults: false)
    } output: { (event) throws(HistoryFileError) -> [Step] in
      try steps(of: event, withResults: true)
    }
    return history.operations.map { operation in
      Transaction(
        id: operation.call, client: operation.client, call: operation.call, return: operation.return,
        steps: operation.output ?? operation.input,
        outcome: operation.output != nil ? .committed : operation.outcome == .failed ? .aborted : .unknown)
    }
  }

  private func invalid(_ error: TransactionHistoryError) -> HistoryFileError {
    HistoryFileError(file: file, line: nil, problem: .invalidTransactions(error))
  }
}
