extension ServiceMessage: GivenMessage {
  public static func givenNodes(beside program: String) -> [GivenNode<ServiceMessage>] {
    switch program {
    case "orders": [log, GivenNode("catalogue", Catalogue.self)]
    case "inventory": [log]
    case "payments": [log, GivenNode("provider", PaymentProvider.self)]
    case "saga":
      ["orders", "payment", "inventory", "shipping"].map { GivenNode($0, Participant.self) }
    case "accounts": [GivenNode("store", EventStore.self), GivenNode("post", PostOffice.self)]
    case "dispatch": [watchedLog, GivenNode("carrier", Carrier.self)]
    case "choreography":
      [watchedLog] + ["payment", "inventory", "shipping"].map { GivenNode($0, Participant.self) }
    default: []
    }
  }

  fileprivate static let log = GivenNode("log", EventLog.self)
  private static let watchedLog = GivenNode("log", WatchedLog.self)
}

extension NodeID {
  /// The log, in stages 3B to 3G.
  public static let log: NodeID = 1
  /// The catalogue, in stage 3B.
  public static let catalogue: NodeID = 2
  /// The payment provider, in stage 3C.
  public static let provider: NodeID = 2
  /// The event store, in stage 3E.
  public static let eventStore: NodeID = 1
  /// The post, in stage 3E.
  public static let postOffice: NodeID = 2
  /// The carrier, in stage 3F.
  public static let carrier: NodeID = 2
  /// The participants, in stages 3D and 3G. In 3G the first of them is the log.
  public static let orders: NodeID = 1
  public static let payment: NodeID = 2
  public static let inventory: NodeID = 3
  public static let shipping: NodeID = 4
}

extension World where Message == ServiceMessage {
  /// A world of the log alone that the course provides, for tests of it.
  public convenience init(givenLog configuration: WorldConfiguration) {
    let messages = MessageStore<ServiceMessage>()
    let names = NameTable()
    self.init(
      core: WorldCore(configuration, messages: messages, names: names) { id, members in
        ServiceMessage.log.box(id, members, messages, names)
      })
  }
}
