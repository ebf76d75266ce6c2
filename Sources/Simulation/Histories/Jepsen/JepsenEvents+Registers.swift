import Checkers

extension JepsenEvents {
  /// One register or several independent ones, in the most specific form that holds their values.
  func registers() throws(HistoryFileError) -> RecordedHistory {
    let kind: JepsenEvent.Kind = hasInvocations ? .invoke : .ok
    let requests = events.lazy.filter { $0.kind == kind }
    // A single register can hold pairs too, but then a read is invoked without one.
    let hasKeys =
      requests.contains { $0.key != nil }
      || requests.contains { ($0.function == "cas" ? $0.value.pair?.second : $0.value)?.pair != nil }
        && !requests.contains { $0.function == "read" && $0.value.pair == nil }
    if !hasKeys {
      do { return .register(try register()) } catch {
        // A value that is not an integer needs the general form.
        guard case .malformed = error.problem else { throw error }
      }
    }
    let holdsStrings =
      hasKeys
      && (events.contains { $0.function == "append" }
        || events.allSatisfy { event in
          guard event.kind == .invoke || event.kind == .ok,
            let value = event.key == nil ? event.value.pair?.second : event.value
          else { return true }
          return (event.function == "cas" ? value.elements ?? [] : [value]).allSatisfy { $0 == EDN($0.text) }
        })
    return holdsStrings
      ? .registers(try registers(hasKeys: true, as: KeyValueModel(), text: \.text), initial: nil)
      : .literalRegisters(
        try registers(hasKeys: hasKeys, as: KeyValueModel(quotesValues: false), text: \.literal),
        initial: EDN.nothing.literal)
  }

  /// A single register of integers.
  private func register() throws(HistoryFileError) -> RegisterHistory {
    func number(_ value: EDN, _ expected: Text, _ event: JepsenEvent) throws(HistoryFileError) -> Int {
      guard case .integer(let number) = value else {
        throw malformed(expected, event.value, line: event.line)
      }
      return number
    }
    return try operations(isStrict: hasInvocations, describe: RegisterModel().describe) {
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

  /// Registers as a key-value store. With keys, values are `[key value]`. Writing a value without a `text` deletes a key.
  private func registers(hasKeys: Bool, as model: KeyValueModel, text: (EDN) -> String?)
    throws(HistoryFileError) -> KeyValueHistory
  {
    func split(_ event: JepsenEvent) throws(HistoryFileError) -> (key: String, value: EDN) {
      guard hasKeys else { return ("register", event.value) }
      guard let (key, value) = event.key.map({ ($0, event.value) }) ?? event.value.pair, key != .nothing
      else {
        throw malformed("[key value]", event.value, line: event.line)
      }
      return (key.keyName, value)
    }
    return try operations(isStrict: hasInvocations, describe: model.describe) {
      (event) throws(HistoryFileError) -> KeyValueInput in
      let (key, value) = try split(event)
      switch event.function {
      case "read": return .get(key)
      case "write": return text(value).map { .put(key, $0) } ?? .delete(key)
      case "append" where hasKeys: return .append(key, value.text ?? "")
      case "cas":
        guard let pair = value.pair, let new = text(pair.second) else {
          throw malformed(hasKeys ? "[key [old new]]" : "[old new]", event.value, line: event.line)
        }
        return .compareAndSet(key, expected: text(pair.first), new: new)
      default: throw malformed(":read, :write or :cas", .keyword(event.function), line: event.line)
      }
    } output: { (event) throws(HistoryFileError) -> KeyValueOutput in
      event.function == "read"
        ? .value(text(try split(event).value)) : event.function == "cas" ? .swapped(true) : .done
    }
  }

  /// A store with `:get`, `:put` and `:append` on a `:key`, where a missing key reads as the empty string.
  func keyValues() throws(HistoryFileError) -> KeyValueHistory {
    try operations(isStrict: true, describe: KeyValueModel().describe) {
      (event) throws(HistoryFileError) -> KeyValueInput in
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
