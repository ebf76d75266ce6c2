/// A file does not name its workload, so the functions and values must show it.
extension JepsenEvents {
  /// Workloads of Jepsen and Maelstrom that have no checker here, by a function that only they use.
  private static let otherWorkloads: [String: String] = [
    "enqueue": "queue", "dequeue": "queue", "generate": "unique-ids", "poll": "kafka", "send": "kafka",
    "echo": "echo", "broadcast": "broadcast",
  ]

  /// The history that the events show. `preferred` decides only where they leave a choice.
  func history(preferring preferred: HistoryModel?) throws(HistoryFileError) -> RecordedHistory {
    switch try model(preferring: preferred) {
    case .register: try registers()
    case .keyValue: .keyValue(try keyValues(), absent: "")
    case let model: .workload(try workload(model))
    }
  }

  /// Whether each value is `[key value]`, as `jepsen.independent` writes them. Even a read is then invoked with a pair.
  var hasIndependentKeys: Bool {
    events.contains { $0.kind == .invoke || $0.function != "read" && $0.value.pair != nil }
      && events.allSatisfy {
        $0.value.pair != nil || $0.kind != .invoke && ($0.kind != .ok || $0.function != "read")
      }
  }

  private func model(preferring preferred: HistoryModel?) throws(HistoryFileError) -> HistoryModel {
    let functions = Set(events.lazy.map(\.function))
    if let preferred, let own = preferred.functions, functions.isSubset(of: own) { return preferred }
    let hasKeys = hasIndependentKeys
    func values(of function: String, _ kinds: JepsenEvent.Kind...) -> some Collection<EDN> {
      events.lazy.filter { $0.function == function && kinds.contains($0.kind) }
        .map { hasKeys ? $0.value.pair?.second ?? .nothing : $0.value }.filter { $0 != .nothing }
    }
    let results = values(of: "read", .ok)
    func unknown(_ name: String?) -> HistoryFileError {
      HistoryFileError(
        file: file, line: nil, problem: .unknownWorkload(name: name, functions: functions.sorted()))
    }

    if functions.contains("transfer") || functions == ["read"] && results.first?.entries != nil {
      return .bank
    }
    if events.first?.key != nil, functions.isSubset(of: ["get", "put", "append"]) { return .keyValue }
    if functions.isSubset(of: ["read", "write", "cas", "append"]) {
      if events.first?.value.steps.isEmpty == false { throw unknown("long-fork") }
      // These two write numbers and read lists, so they would be reported as broken registers.
      if functions == ["read", "write"], !results.isEmpty, results.allSatisfy({ $0.elements != nil }),
        values(of: "write", .invoke, .ok).allSatisfy({ $0.wholeNumber != nil })
      {
        throw unknown(values(of: "read", .invoke).isEmpty ? "comments" : "sequential")
      }
      return .register
    }
    if functions.isSubset(of: ["acquire", "release"]) { return .mutex }
    if functions.isSubset(of: ["add", "read"]) {
      let added = values(of: "add", .invoke)
      if results.first.map({ $0.elements == nil }) ?? (Set(added).count < added.count) { return .counter }
      guard let end = events.firstIndex(where: { $0.function == "read" && $0.kind == .ok }) else {
        return .set
      }
      let start =
        events[..<end].lastIndex {
          $0.process == events[end].process && $0.function == "read" && $0.kind == .invoke
        } ?? end
      return events[start...].contains { $0.function == "add" && $0.kind == .ok } ? .setFull : .set
    }
    if let preferred, let own = preferred.functions,
      preferred == .keyValue || !functions.isDisjoint(with: own)
    {
      return preferred
    }
    throw unknown(functions.compactMap { Self.otherWorkloads[$0] }.min())
  }
}

extension HistoryModel {
  /// The models that can be read from Jepsen's files.
  static var jepsenWorkloads: [HistoryModel] { allCases.filter { $0.hasTransactions || $0.functions != nil } }

  /// The values of `:f` in a workload without transactions.
  var functions: Set<String>? {
    switch self {
    case .register: ["read", "write", "cas"]
    case .keyValue: ["get", "put", "append"]
    case .bank: ["read", "transfer"]
    case .set, .setFull, .counter: ["read", "add"]
    case .mutex: ["acquire", "release"]
    case .queue, .log, .listAppend, .readWriteRegister: nil
    }
  }
}
