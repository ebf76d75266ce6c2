import LabKit
import Localization

/// What the clients and nodes of week 2 say, in words.
enum StoreWords {
  /// A request; nil if it is none of these.
  static func request(_ body: [UInt8]) -> Text? {
    if let request = try? ClockRequest(wireBytes: body) { return words(request) }
    if let request = try? StoreRequest(wireBytes: body) { return words(request) }
    if let request = try? CartRequest(wireBytes: body) { return words(request) }
    return (try? PlacementRequest(wireBytes: body)).map(words)
  }

  /// An answer; nil if it is none of these.
  static func reply(_ body: [UInt8]) -> Text? {
    if let reply = try? ClockReply(wireBytes: body) { return words(reply) }
    if let reply = try? StoreReply(wireBytes: body) { return words(reply) }
    return (try? PlacementReply(wireBytes: body)).map(words)
  }

  /// What a clock's probe announces; nil if it is something else.
  static func output(_ body: [UInt8]) -> Text? {
    guard let event = try? StampedEvent(wireBytes: body) else { return nil }
    // A vector has no fixed numbers: only its comparison says what it holds.
    guard !event.numbers.isEmpty else { return "\(words(event.kind)), wall clock \(event.wall)" }
    let stamp = event.numbers.map(String.init).joined(separator: ", ")
    return "\(words(event.kind)) with timestamp (\(stamp)), wall clock \(event.wall)"
  }

  /// The name of a kind of event, as traces and verdicts show it.
  static func words(_ kind: StampedEvent.Kind) -> Text {
    switch kind {
    case .step: "local step"
    case .send: "send event"
    case .arrival: "receive event"
    }
  }

  private static func words(_ request: ClockRequest) -> Text {
    switch request {
    case .step: "take a local step"
    case .send(let receiver): "send a message to n\(receiver.number)"
    case .compare(let stamps): "compare \(stamps.count) timestamps pairwise"
    case .merge: "merge two timestamps"
    case .describe: "describe a timestamp"
    }
  }

  private static func words(_ reply: ClockReply) -> Text {
    switch reply {
    case .orders(let orders): "\(orders.count) comparisons"
    case .merged: "the merged timestamp"
    case .described(let words): Text(verbatim: words)
    }
  }

  private static func words(_ request: PlacementRequest) -> Text {
    switch request {
    case .begin(let hash): "start an empty ring with a hash of \(hash.bits) bits"
    case .add(let node, let weight): "add n\(node.number), weight \(weight)"
    case .remove(let node): "remove n\(node.number)"
    case .owners(let keys): "get the owners of \(keys.count) keys"
    case .preferenceLists(let keys, let count):
      "get preference lists of \(count) nodes for \(keys.count) keys"
    }
  }

  private static func words(_ reply: PlacementReply) -> Text {
    switch reply {
    case .done: "done"
    case .owners(let owners): list(owners.map { $0.map { "n\($0.number)" } ?? "none" })
    case .preferenceLists(let lists):
      list(lists.map { Text(verbatim: names($0)) })
    }
  }

  /// A key, in quotation marks if a sentence would hide where it ends.
  static func key(_ key: String) -> String { key.isEmpty || key.contains(" ") ? "\"\(key)\"" : key }

  static func words(_ request: StoreRequest) -> Text {
    switch request {
    case .get(let key, let quorum): "get \(Self.key(key)), \(words(quorum, "R"))"
    case .put(let key, let version, let context, let quorum):
      [words(key, version, quorum), words(context)].joined(by: ", ")
    case .locate(let key): "locate the replicas of \(Self.key(key))"
    case .view(let view):
      view.next.map { "view \(view.number): members \(names(view.members)), next members \(names($0))" }
        ?? "view \(view.number): members \(names(view.members))"
    }
  }

  private static func words(_ key: String, _ version: StoreVersion, _ quorum: Quorum) -> Text {
    version.value == nil
      ? "delete \(Self.key(key)) as \(version.write), \(words(quorum, "W"))"
      : "put \(Self.key(key)) as \(version.write), \(words(quorum, "W"))"
  }

  /// Only the student's code can decode a context, but a client always passes the one from its last read of the key.
  private static func words(_ context: CausalContext) -> Text {
    context == .none ? "without a context" : "context of its last get"
  }

  private static func words(_ quorum: Quorum, _ letter: String) -> Text {
    switch quorum {
    case .strict(let count): "\(letter) = \(count)"
    case .sloppy(let count): "\(letter) = \(count), sloppy quorum"
    case .linearizable: "linearizable"
    }
  }

  static func words(_ reply: StoreReply) -> Text {
    switch reply {
    case .found(let versions, _):
      let found = list(versions.map { $0.value == nil ? "\($0.write) (a deletion)" : "\($0.write)" })
      return versions.isEmpty ? "found no versions" : "found versions \(found)"
    case .stored: return "stored"
    case .failed: return "failed"
    case .unknown: return "unknown"
    case .replicas(let nodes): return "the replicas are \(names(nodes))"
    case .settled(let number): return "view \(number) is settled"
    }
  }

  private static func words(_ request: CartRequest) -> Text {
    guard case .change(let versions, let added, let removed) = request else { return "change a cart" }
    let numbers = versions.map(String.init).joined(separator: " ")
    var steps: [Text] = [versions.count == 1 ? "copy version \(numbers)" : "merge versions \(numbers)"]
    for item in added { steps.append("add item \(item)") }
    for item in removed { steps.append("remove item \(item)") }
    return steps.joined(by: ", ")
  }

  static func words(_ reply: CartReply) -> Text { "version \(reply.version) holds \(cart(reply.items))" }

  /// A cart's items: "{ rice, tea }".
  static func cart(_ items: some Collection<String>) -> String {
    items.isEmpty ? "{ }" : "{ \(items.sorted().joined(separator: ", ")) }"
  }

  private static func names(_ nodes: [NodeID]) -> String {
    nodes.map { "n\($0.number)" }.joined(separator: " ")
  }

  private static func list(_ items: [Text]) -> Text {
    let rest: [Text] = items.count > 3 ? ["… \(items.count) in total"] : []
    return (Array(items.prefix(3)) + rest).joined(by: "; ")
  }
}
