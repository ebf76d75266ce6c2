/// One object's part of a history, with what judges it.
struct ObjectHistory<Model: SequentialModel> {
  let model: Model
  /// The object's key in words, or nil if it is the only one.
  let name: String?
  /// The operations that did not fail, in the order of their calls.
  let operations: [Operation<Model.Input, Model.Output>]
  let judge: AnyLinearizationJudge

  private static var statesToShow: Int { 3 }
  private static var openToShow: Int { 3 }

  /// What a judge that found a contradiction has to show.
  func violation() -> Violation {
    let end = judge.deadEnd()
    let write = contradictedWrite(end)
    let values = [end.culprit, write].compactMap { $0.flatMap(value) }.filter { !$0.isEmpty }
    let named = end.returned.suffix(1) + [end.culprit] + end.open.prefix(Self.openToShow)
    let unnamed = [source(of: end.culprit), write].compactMap { $0 }.filter { !named.contains($0) }
    func identifiers(_ indices: [Int]) -> [Int] { indices.map { operations[$0].id } }
    return Violation(
      .linearizableHistory,
      expected: write.flatMap { write -> Text? in
        named.contains(write) ? nil : "a result that is consistent with \(describe(operations[write]))"
      }, seen: evidence(end),
      subjects: (name.map { [Subject(.key, $0)] } ?? []) + values.withoutRepeats.map { Subject(.value, $0) },
      witnesses: (unnamed.withoutRepeats + named).map { operations[$0].witness },
      contradiction: Contradiction(
        key: name, returned: identifiers(end.returned), order: identifiers(end.orders.first ?? []),
        culprit: operations[end.culprit].id, open: identifiers(end.open), operations: told(end)))
  }

  private func isWrite(_ index: Int) -> Bool {
    !model.isReadOnly(operations[index].input, returning: operations[index].output)
  }

  private func value(_ index: Int) -> String? {
    model.value(of: operations[index].input, returning: operations[index].output)
  }

  /// The write that the culprit contradicts. One that had returned before the culprit's call is the clearest.
  private func contradictedWrite(_ end: DeadEnd) -> Int? {
    let culprit = operations[end.culprit]
    guard let output = culprit.output else { return nil }
    let all = (end.orders.first ?? end.returned).filter { $0 != end.culprit && isWrite($0) }
    let finished = all.lastIndex { operations[$0].interval.return ?? .max <= culprit.call }
    for writes in [finished.map { Array(all[...$0]) } ?? [], all] {
      if let index = model.write(contradictedBy: output, among: writes.map { operations[$0].input }) {
        return writes[index]
      }
    }
    // If the result fits every write in the order, it can only contradict an open one that another client has seen.
    return end.returned.last.flatMap(source) ?? all.last
  }

  /// The write whose value a read returned.
  private func source(of read: Int) -> Int? {
    guard !isWrite(read), let seen = value(read), let end = operations[read].return else { return nil }
    return operations.indices.last { operations[$0].call <= end && isWrite($0) && value($0) == seen }
  }

  private func evidence(_ end: DeadEnd) -> Text {
    let last = end.returned.last.map { describe(operations[$0]) } ?? ""
    var text: Text =
      switch end.returned.count {
      case 0: "no operation had returned before"
      case 1: "one operation had returned before, \(last)"
      case let count:
        "the \(count) operations that had returned before can be put in order, the last of them \(last)"
      }
    if !end.orders.isEmpty { text = "\(text); the value is then \(possibleStates(after: end.orders))" }
    if let name { text = "Key \"\(name)\": \(text)" }
    let culprit = describe(operations[end.culprit])
    text += ". "
    text +=
      end.returned.count > 1
      ? "No such order can be followed by \(culprit)." : "That cannot be followed by \(culprit)."
    guard !end.open.isEmpty else { return text }
    let shown = end.open.prefix(Self.openToShow).map { describe(operations[$0]) }
    let others = end.open.count - shown.count
    return others > 0
      ? text + " Open at its return: \(shown.joined(by: ", ")) and \(others) more."
      : text + " Open at its return: \(list(shown))."
  }

  /// The operations that the dead end names, with the states that its first order leads through.
  private func told(_ end: DeadEnd) -> [Contradiction.Operation] {
    var states: [Int: Text] = [:]
    var state = model.initial
    for index in end.orders.first ?? [] {
      state = model.step(state, operations[index].input, returning: operations[index].output) ?? state
      states[index] = model.describe(state: state)
    }
    let named = Set(end.returned + (end.orders.first ?? []) + [end.culprit] + end.open)
    return named.sorted().map { index in
      let operation = operations[index]
      return Contradiction.Operation(
        id: operation.id, client: operation.client, callMicroseconds: operation.call,
        returnMicroseconds: operation.return,
        words: model.describe(operation.input, returning: operation.output), stateAfter: states[index])
    }
  }

  private func possibleStates(after orders: [[Int]]) -> Text {
    var states: [Model.State] = []
    for order in orders {
      let state = order.reduce(model.initial) { state, index in
        model.step(state, operations[index].input, returning: operations[index].output) ?? state
      }
      if !states.contains(state) { states.append(state) }
    }
    let shown = states.prefix(Self.statesToShow).map { model.describe(state: $0) }
    return states.count > shown.count ? "\(alternatives(shown)) or another" : alternatives(shown)
  }

  private func describe(_ operation: Operation<Model.Input, Model.Output>) -> Text {
    let call = model.describe(operation.input, returning: operation.output)
    let start = milliseconds(operation.call)
    guard let end = operation.return else { return "\(call) by client \(operation.client) (from \(start))" }
    return "\(call) by client \(operation.client) (\(start) to \(milliseconds(end)))"
  }
}

extension Requirement {
  /// What `Linearizability` cites. A week cites its own requirement instead.
  public static let linearizableHistory: Requirement = Requirement(
    "linearizability", stage: nil, title: "Linearizability", source: "Herlihy and Wing 1990, section 2",
    sentence: "Each operation appears to take effect at one instant between its call and its return.")
}
