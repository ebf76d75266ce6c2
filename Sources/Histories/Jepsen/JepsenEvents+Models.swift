import Checkers

extension JepsenEvents {
  /// The history that the events' functions and values show. `model` decides only where they leave a choice.
  func history(preferring model: HistoryModel?) throws(HistoryFileError) -> RecordedHistory {
    guard let first = events.first else {
      return switch model {
      case .keyValue: .keyValue(try keyValues(), absent: "")
      case .listAppend: .listAppend(try listAppends())
      case .readWriteRegister: .readWriteRegister(try registerTransactions())
      default: .register(try register())
      }
    }
    if first.function == "txn" {
      let isOfLists = hasStep("append") || model == .listAppend && !hasStep("w")
      return isOfLists ? .listAppend(try listAppends()) : .readWriteRegister(try registerTransactions())
    }
    if first.key != nil, !["read", "write", "cas"].contains(first.function) {
      return .keyValue(try keyValues(), absent: "")
    }
    let hasKeys = events.contains { event in
      event.kind == .invoke
        && (event.key != nil
          || (event.function == "cas" ? event.value.pair?.second : event.value)?.pair != nil)
    }
    return hasKeys ? .registers(try keyedRegisters(), initial: nil) : .register(try register())
  }

  private func register() throws(HistoryFileError) -> RegisterHistory {
    func number(_ value: EDN, _ expected: Text, _ event: JepsenEvent) throws(HistoryFileError) -> Int {
      guard case .integer(let number) = value else {
        throw malformed(expected, event.value, line: event.line)
      }
      return number
    }
    return try operations(describe: RegisterModel().describe) {
      (event) throws(HistoryFileError) -> RegisterInput in
      switch event.function {
      case "read": return .read
      case "write": return .write(try number(event.value, "the number to write", event))
      case "cas":
        let (old, new) = event.value.pair ?? (.nothing, .nothing)
        return .compareAndSet(
          expected: old == .nothing ? nil : try number(old, "[old new]", event),
          new: try number(new, "[old new]", event))
      default: throw malformed(":read, :write or :cas", .keyword(event.function), line: event.line)
      }
    } output: { (event) throws(HistoryFileError) -> RegisterOutput in
      guard event.function == "read" else { return event.function == "cas" ? .swapped(true) : .done }
      return .value(event.value == .nothing ? nil : try number(event.value, "a number or nil", event))
    }
  }

  /// Independent registers, whose values are `[key value]`. Writing `nil` deletes a key.
  private func keyedRegisters() throws(HistoryFileError) -> KeyValueHistory {
    func split(_ event: JepsenEvent) throws(HistoryFileError) -> (key: String, value: EDN) {
      guard let (key, value) = event.key.map({ ($0, event.value) }) ?? event.value.pair, let name = key.text
      else {
        throw malformed("[key value]", event.value, line: event.line)
      }
      return (name, value)
    }
    return try operations(describe: KeyValueModel().describe) {
      (event) throws(HistoryFileError) -> KeyValueInput in
      let (key, value) = try split(event)
      switch event.function {
      case "read": return .get(key)
      case "write": return value.text.map { .put(key, $0) } ?? .delete(key)
      case "append": return .append(key, value.text ?? "")
      case "cas":
        guard let pair = value.pair, let new = pair.second.text else {
          throw malformed("[key [old new]]", event.value, line: event.line)
        }
        return .compareAndSet(key, expected: pair.first.text, new: new)
      default: throw malformed(":read, :write or :cas", .keyword(event.function), line: event.line)
      }
    } output: { (event) throws(HistoryFileError) -> KeyValueOutput in
      event.function == "read"
        ? .value(try split(event).value.text) : event.function == "cas" ? .swapped(true) : .done
    }
  }

  /// A store with `:get`, `:put` and `:append` on a `:key`, where a missing key reads as the empty string.
  private func keyValues() throws(HistoryFileError) -> KeyValueHistory {
    try operations(describe: KeyValueModel().describe) { (event) throws(HistoryFileError) -> KeyValueInput in
      guard let key = event.key?.text else { throw malformed("a :key", .nothing, line: event.line) }
      switch (event.function, event.value.text) {
      case ("get", _): return .get(key)
      case ("put", let value?): return .put(key, value)
      case ("append", let value?): return .append(key, value)
      case ("put", nil), ("append", nil): throw malformed("a text as :value", .nothing, line: event.line)
      default: throw malformed(":get, :put or :append as :f", .keyword(event.function), line: event.line)
      }
    } output: { (event) throws(HistoryFileError) -> KeyValueOutput in
      event.function == "get" ? .value(event.value.text ?? "") : .done
    }
  }
}
