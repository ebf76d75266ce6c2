/// Orders a run's events by how much they tell about its failure. The screen, the diagram and the stepper all use this order.
struct EventRanking {
  /// The events with a score above zero, the most telling first.
  let events: [(id: Int, score: Int)]

  init(_ picture: RunPicture, _ evidence: Evidence, without ignored: Set<Clue>) {
    func points(_ clue: Clue, percent: Int) -> Int {
      ignored.contains(clue) ? 0 : clue.weight * percent / 100
    }
    // Of equal events, the later one is nearer to the failure.
    func sorted(_ events: [(id: Int, score: Int)]) -> [(id: Int, score: Int)] {
      events.sorted { ($0.score, $0.id) > ($1.score, $1.id) }
    }
    let candidates = picture.events.prefix(picture.lastRelevantEvent + 1).filter {
      evidence.clues[$0.id] != nil
    }
    let scored = candidates.grouped(by: Self.behaviour).flatMap { alike in
      let scores = alike.map { event in
        let score = (evidence.clues[event.id] ?? [:]).reduce(0) { sum, found in
          sum + points(found.key, percent: found.value / (found.key == .rarity ? alike.count : 1))
        }
        return (id: event.id, score: score)
      }
      return sorted(scores).enumerated().map {
        (id: $1.id, score: $1.score + points(.repetition, percent: 100 * $0))
      }
    }
    events = sorted(scored.filter { $0.score > 0 })
  }

  /// Equal for handlers that took the same path through the code, as far as effects and changes show it.
  private static func behaviour(of event: RunPicture.Event) -> Set<String> {
    let effects = event.effects.map { "\($0.kind) \($0.origin ?? $0.source ?? "")" }
    let changes = event.fieldChanges.map { "\($0.path.container) \($0.after == nil)" }
    return Set([event.inputKind] + effects + changes + event.changes.map(\.field))
  }
}

extension RunPicture.Event {
  /// The kind of message, timer or request, without the numbers in its name.
  package var inputKind: String {
    // Requests of one kind lead to the same kind of message.
    let name = kind == .request ? effects.first?.label : label
    return "\(kind) \((name ?? "").prefix { !$0.isNumber && $0 != " " }) \(boot == 1)"
  }
}
