/// Orders a run's events by how much they tell about its failure.
///
/// It follows the data: the handlers that wrote the blamed entry, key, order or account come first, with the chain of
/// messages that ends in the violation and the handlers that met a fault. Among the rest, rare behaviour ranks above
/// routine, as in spectrum-based fault localisation (Jones and Harrold, ASE 2005). Each repetition of one behaviour ranks lower.
struct EventRanking {
  /// The events, the most telling first.
  let order: [Int]
  /// Those that a diagram shows at first.
  let keyEvents: [Int]

  private static let repetitionPenalty: Int = 22
  private static let sameInputPenalty: Int = 6
  private static let maxKeyEvents: Int = 20
  private static let minKeyScore: Int = 70

  init(_ picture: RunPicture, findings: [Finding]) {
    let events = picture.events.prefix(picture.lastRelevantEvent + 1)
    let evidence = Evidence(picture, findings: findings)
    let scored = Dictionary(grouping: events, by: Self.behaviour).values.flatMap { alike in
      let rarity = 24 / alike.count
      let scores = alike.map { (id: $0.id, score: evidence.score(of: $0, rarity: rarity)) }
      return scores.sorted { ($0.score, $0.id) > ($1.score, $1.id) }.enumerated().map { rank, event in
        (id: event.id, score: event.score - rank * Self.repetitionPenalty)
      }
    }
    // One kind of input may take many paths, and must not fill the screen either.
    var seen: [String: Int] = [:]
    let varied = scored.sorted { ($0.score, $0.id) > ($1.score, $1.id) }.map { event in
      let input = Self.input(of: picture.events[event.id])
      defer { seen[input, default: 0] += 1 }
      return (id: event.id, score: event.score - min(4, seen[input, default: 0]) * Self.sameInputPenalty)
    }
    let ranked = varied.filter { $0.score > 0 }.sorted { ($0.score, $0.id) > ($1.score, $1.id) }
    order = ranked.map(\.id)
    keyEvents = ranked.prefix(Self.maxKeyEvents).filter {
      $0.score >= Self.minKeyScore && picture.events[$0.id].boot != 1
    }.map(\.id)
  }

  /// The kind of message, timer or request, without the numbers in its name.
  private static func input(of event: RunPicture.Event) -> String {
    // Requests of one kind lead to the same kind of message.
    let name = event.kind == .request ? event.effects.first?.label : event.label
    return "\(event.kind) \((name ?? "").prefix { !$0.isNumber && $0 != " " }) \(event.boot == 1)"
  }

  /// Equal for handlers that took the same path through the code, as far as effects and changes show it.
  private static func behaviour(of event: RunPicture.Event) -> Set<String> {
    let effects = event.effects.map { "\($0.kind) \($0.origin ?? $0.source ?? "")" }
    let changes = event.fieldChanges.map { String($0.path.prefix { $0 != "[" && $0 != "{" }) }
    return Set([input(of: event)] + effects + changes + event.changes.map(\.field))
  }
}
