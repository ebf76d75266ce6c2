import Localization

/// Builds a history from a file's events as they are read.
struct JepsenHistoryBuilder {
  private let file: String
  /// Decides only where the events leave a choice.
  private let preferredModel: HistoryModel?
  private var operations: JepsenEvents
  private var transactions: ElleTransactions
  private var hasTransactions: Bool = false

  init(file: String, preferring model: HistoryModel?) {
    self.file = file
    preferredModel = model
    operations = JepsenEvents(file: file)
    transactions = ElleTransactions(file: file)
  }

  mutating func add(_ fields: JepsenFields, in tokens: EDNTokens) throws(HistoryFileError) {
    func malformed(_ expected: Text, _ index: Int?) -> HistoryFileError {
      HistoryFileError(file: file, line: fields.line, expected: expected, found: tokens.value(at: index))
    }
    let process = fields.process.flatMap { tokens.integer(at: $0) }
    if let index = fields.process, process == nil, tokens.list[index].kind != .nothing {
      // The nemesis has a name instead of a number.
      if tokens.list[index].kind == .keyword || tokens.isName("nemesis", at: index) { return }
      throw malformed("a number as :process", index)
    }
    guard let kind = fields.type.flatMap({ tokens.name(at: $0) }).flatMap(JepsenEvent.Kind.init) else {
      throw malformed(":invoke, :ok, :fail or :info as :type", fields.type)
    }
    let function = fields.function.flatMap { tokens.name(at: $0) }
    let isTransaction =
      function == nil || function == "txn"
      || preferredModel?.hasTransactions == true && !tokens.value(at: fields.value).steps.isEmpty

    if hasTransactions || isTransaction && operations.events.isEmpty {
      guard isTransaction else { throw malformed(":txn as :f", fields.function) }
      hasTransactions = true
      try transactions.add(
        .init(line: fields.line, process: process, kind: kind, value: fields.value), in: tokens)
    } else {
      guard let function else { throw malformed("a keyword as :f", fields.function) }
      operations.events.append(
        JepsenEvent(
          line: fields.line, process: process, kind: kind, function: function,
          value: tokens.value(at: fields.value),
          key: fields.key.map(tokens.value), isFinal: tokens.value(at: fields.final) == .atom("true")))
    }
  }

  mutating func finish() throws(HistoryFileError) -> RecordedHistory {
    if hasTransactions || operations.events.isEmpty && preferredModel?.hasTransactions == true {
      return try transactions.finish(preferring: preferredModel)
    }
    return try operations.history(preferring: preferredModel)
  }
}
