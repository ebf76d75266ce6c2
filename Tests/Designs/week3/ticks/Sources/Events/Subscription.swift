import LabKit

/// Follows all events, for the projection and the letters. A rebuild runs beside it.
struct Subscription: Hashable {
  struct State: Hashable, Codable {
    var projection: Projection = Projection()
    var letters: [Letter] = []
  }

  /// Events carry their positions, so all reads for the live projection can share one call id.
  static let call: Int = 0

  private(set) var state: State = State()
  private var rebuilt: Projection?
  /// Each rebuild has its own call id, so that it uses no page that was read before it began.
  private(set) var rebuildCall: Int = 0

  mutating func restore(from disk: Disk) {
    state = disk.value(under: "subscription") ?? State()
  }

  func tick(_ context: inout Context<AccountService>) {
    read(after: state.projection.position, &context)
    if let rebuilt { read(after: rebuilt.position, call: rebuildCall, &context) }
    for letter in state.letters { context.send(.post(letter), to: .postOffice) }
  }

  mutating func rebuild(_ context: inout Context<AccountService>) {
    rebuildCall = context.newCallID()
    rebuilt = Projection()
  }

  mutating func receive(_ events: [StoredEvent], call: Int, _ context: inout Context<AccountService>) {
    let new = state.projection.apply(events)
    state.letters += new.compactMap(Self.letter)
    if !new.isEmpty {
      save(&context)
      if events.count == StoreQuestion.pageSize { read(after: state.projection.position, &context) }
    }
    guard call == rebuildCall, let applied = rebuilt?.apply(events), let projection = rebuilt else { return }
    guard events.count < StoreQuestion.pageSize, projection.position == state.projection.position else {
      if !applied.isEmpty { read(after: projection.position, call: call, &context) }
      return
    }
    (state.projection, rebuilt) = (projection, nil)
    save(&context)
  }

  mutating func acknowledge(letter id: String, _ context: inout Context<AccountService>) {
    state.letters.removeAll { $0.id == id }
    save(&context)
  }

  private static func letter(for event: StoredEvent) -> Letter? {
    guard event.record.schema == 2, -event.record.cents >= Letter.leastCents else { return nil }
    return Letter(id: "\(event.account)/\(event.version)", account: event.account, version: event.version)
  }

  private func read(after position: Int, call: Int = Self.call, _ context: inout Context<AccountService>) {
    context.send(.askStore(.readAll(afterPosition: position), call: call), to: .eventStore)
  }

  private func save(_ context: inout Context<AccountService>) {
    context.persist(state, under: "subscription")
  }
}
