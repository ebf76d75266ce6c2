import LabKit
import Localization

/// What the clients and nodes of week 3 say, in words, and what its nodes are.
enum ServiceWords {
  /// A request; nil if it is none of these.
  static func request(_ body: [UInt8]) -> Text? {
    if let request = try? LogRequest(wireBytes: body) { return words(request) }
    if let request = try? OrderRequest(wireBytes: body) { return words(request) }
    if (try? TotalsRequest(wireBytes: body)) != nil { return "get the totals" }
    if (try? TransfersRequest(wireBytes: body)) != nil { return "list all transfers" }
    if let request = try? SagaRequest(wireBytes: body) { return words(request) }
    if let request = try? Arrangement(wireBytes: body) { return words(request) }
    if let request = try? DispatchRequest(wireBytes: body) {
      return switch request {
      case .redrive(let customer): "redrive the parcels of \(customer)"
      case .heldBack(let customer): "count the held-back parcels of \(customer)"
      }
    }
    if let request = try? CarrierRequest(wireBytes: body) {
      return switch request {
      case .reject(let id, .max): "always reject \(id)"
      case .reject(let id, let times): times == 0 ? "accept \(id)" : "reject \(id) \(times) times"
      case .work(let milliseconds): "take \(milliseconds) ms per parcel"
      }
    }
    if let request = try? AccountRequest(wireBytes: body) { return words(request) }
    if let request = try? EventStoreRequest(wireBytes: body) {
      return "preload \(request.events.count) old events"
    }
    return (try? PriceRequest(wireBytes: body)).map { "get the price of \($0.item)" }
  }

  /// An answer; nil if it is none of these.
  static func reply(_ body: [UInt8]) -> Text? {
    if let reply = try? LogReply(wireBytes: body) { return words(reply) }
    if let reply = try? TotalsReply(wireBytes: body) { return words(totals: reply.totals) }
    if let reply = try? TransfersReply(wireBytes: body) { return "\(reply.transfers.count) transfers" }
    if let reply = try? SagaReply(wireBytes: body) { return words(reply) }
    if let reply = try? DispatchReply(wireBytes: body) {
      return if case .heldBack(let count) = reply { "\(count)" } else { "accepted" }
    }
    if (try? Arranged(wireBytes: body)) != nil || (try? CarrierReply(wireBytes: body)) != nil {
      return "configured"
    }
    if let reply = try? AccountReply(wireBytes: body) { return words(reply) }
    return (try? OrderReply(wireBytes: body)).map(words)
  }

  /// A reply in quotation marks, for a verdict.
  static func quoted(_ value: some WireValue) -> Text { "\"\(reply(value.wireBytes) ?? "?")\"" }

  /// What a node announces; nil if it is none of these.
  static func output(_ body: [UInt8]) -> Text? {
    if let output = try? SagaEffect(wireBytes: body) { return output.text }
    if let output = try? CarrierEffect(wireBytes: body) { return output.text }
    if let output = try? LogNews(wireBytes: body) { return output.text }
    if let output = try? EventStoreNews(wireBytes: body) { return output.text }
    if let output = try? PostNews(wireBytes: body) { return output.text }
    return (try? Transfer(wireBytes: body)).map { "\($0.id), \($0.cents) cents for \($0.user)" }
  }

  /// What each node claims about itself, by the names of the fields.
  static func fieldNames(of node: Int, in program: String) -> [String] {
    let given = GivenNodes.beside(program)
    if given.indices.contains(node - 1) {
      if given[node - 1].name == "store" { return EventStoreStatus.fieldNames }
      guard given[node - 1].name == "log" else { return [] }
      return ["dispatch", "choreography"].contains(program)
        ? WatchedLogStatus.fieldNames : LogStatus.fieldNames
    }
    return switch program {
    case "log": LogStatus.fieldNames
    case "orders": OrderStatus.fieldNames
    case "inventory", "payments": ConsumerStatus.fieldNames
    case "saga": SagaStatus.fieldNames
    case "accounts": AccountStatus.fieldNames
    case "dispatch": DispatchStatus.fieldNames
    case "choreography": StepStatus.fieldNames
    default: []
    }
  }

  /// A sentence on each slow step of an order, to append to a verdict.
  static func durations(_ milliseconds: [SagaStep: Int]) -> Text {
    milliseconds.sorted { $0.key < $1.key }.map { step, duration -> Text in
      duration == ChoreographyClients.neverMilliseconds
        ? " In this run, the \(step) step never finishes."
        : " In this run, the \(step) step takes \(duration) ms."
    }.joined(by: "")
  }

  static func words(_ request: SagaRequest) -> Text {
    switch request {
    case .start(let order): "start \(order)"
    case .outcome(let order): "get the outcome of \(order)"
    }
  }

  static func words(_ reply: SagaReply) -> Text {
    switch reply {
    case .started: "started"
    case .running: "running"
    case .completed: "completed"
    case .cancelled: "cancelled"
    case .noSuchOrder: "no such order"
    }
  }

  static func words(_ request: LogRequest) -> Text {
    switch request {
    case .append(let topic, let key, let value): "append \"\(value)\" to \(topic), key \(key)"
    case .poll(let partition, let offset, let limit):
      "poll \(partition) from offset \(offset), limit \(limit)"
    case .join(let group, let member): "\(member) joins \(group)"
    case .leave(let group, let member): "\(member) leaves \(group)"
    case .commit(let group, let member, let generation, let offsets):
      "\(member) commits \(words(offsets)) for \(group), generation \(generation)"
    case .committed(let group): "get the committed offsets of \(group)"
    case .retain(let partition, let count): "retain the last \(count) records of \(partition)"
    }
  }

  private static func words(_ reply: LogReply) -> Text {
    switch reply {
    case .appended(let partition, let offset): "at offset \(offset) of \(partition)"
    case .records(let records, let next):
      (records.first.map { first in
        records.count == 1
          ? "1 record at offset \(first.offset)" : "\(records.count) records from offset \(first.offset)"
      } ?? "no records") + ", next offset \(next)"
    case .assigned(let generation, let partitions):
      partitions.isEmpty
        ? "generation \(generation), partitions none"
        : "generation \(generation), partitions \(partitions.map(String.init).joined(separator: " "))"
    case .left: "left"
    case .committed: "committed"
    case .refused(let generation): "refused: the current generation is \(generation)"
    case .offsets(let offsets): words(offsets)
    case .retained(let offset): "the partition starts at offset \(offset)"
    case .unknown: "unknown"
    }
  }

  private static func words(_ arrangement: Arrangement) -> Text {
    let manner = arrangement.manner
    var words: [Text] = manner.refuses ? ["will be refused"] : []
    if manner.milliseconds > 0 { words.append("takes \(manner.milliseconds) ms") }
    if manner.timesPutOff > 0 { words.append("replies \"not now\" \(manner.timesPutOff) times") }
    return "\(arrangement.step) step of \(arrangement.order): \(words.joined(by: ", "))"
  }

  private static func words(totals: [String: Int]) -> Text {
    totals.isEmpty
      ? "no totals" : totals.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }.joined(by: ", ")
  }

  /// A reply as Swift prints it, but with offsets in the same order in every run.
  static func spelledOut(_ reply: LogReply) -> String {
    guard case .offsets(let offsets) = reply else { return "\(reply)" }
    let pairs = offsets.sorted { $0.key < $1.key }.map { "\($0): \($1)" }
    return "offsets(\(pairs.joined(separator: ", ")))"
  }

  private static func words(_ offsets: [Int: Int]) -> Text {
    offsets.isEmpty
      ? "nothing"
      : offsets.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }.joined(by: ", ")
  }

  /// What a request asks for, as a verdict quotes it.
  static func action(_ request: AccountRequest) -> Text {
    switch request {
    case .command(let command, let account, let id):
      "\(command.text) cents, account \(account), command \(id)"
    case .balance(let account, let version): "get the balance of \(account) at version \(version) or later"
    case .total: "get the total of all accounts"
    case .rebuild: "rebuild"
    }
  }

  private static func words(_ request: AccountRequest) -> Text {
    switch request {
    case .command(let command, let account, let id): "\(command.text), account \(account), command \(id)"
    case .balance(let account, 0): "get the balance of \(account)"
    case .balance(let account, let version): "get the balance of \(account) at version \(version) or later"
    case .total: "get the total of all accounts"
    case .rebuild: "rebuild"
    }
  }

  private static func words(_ reply: AccountReply) -> Text {
    switch reply {
    case .done(let version): "done, version \(version)"
    case .insufficient: "insufficient funds"
    case .balance(let cents, let version): "\(cents) cents at version \(version)"
    case .total(let cents, let position): "\(cents) cents at position \(position)"
    case .rebuilding: "accepted"
    }
  }

  /// "2 book"
  static func brief(_ order: Order) -> String { "\(order.quantity) \(order.item)" }

  static func words(_ request: OrderRequest) -> Text {
    switch request {
    case .place(let user, let key, let order):
      "place \(order.quantity) \(order.item) for \(user), key \(key)"
    case .cancel(let id): "cancel \(id)"
    case .orders: "list all orders"
    }
  }

  private static func words(_ reply: OrderReply) -> Text {
    switch reply {
    case .placed(let id, let cents): "\(id) is placed, \(cents) cents"
    case .conflict: "conflict"
    case .cancelled: "cancelled"
    case .noSuchOrder: "no such order"
    case .orders(let orders): orders.count == 1 ? "1 order" : "\(orders.count) orders"
    }
  }
}
