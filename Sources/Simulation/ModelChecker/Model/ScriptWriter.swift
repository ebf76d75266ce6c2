@_spi(Checker) import LabKit

/// Turns the steps of a search into events for the engine, which knows a message by its number on its link.
struct ScriptWriter {
  private struct Copy {
    let number: Int
    /// The index of the event that sent it.
    let sender: Int
    var hasArrived: Bool = false
  }

  private(set) var events: [ScriptedEvent] = []
  private var linkCounts: [[Int]: Int] = [:]
  private var copies: [Envelope: [Copy]] = [:]

  mutating func append(_ step: NodeStep) {
    let node = step.state.node
    for event in step.events {
      let kind: ScriptedEvent.Kind =
        switch event.call?.event {
        case nil: .crash
        case .start: .start
        case .timer(let name): .timer(name: name)
        case .request(let body, let token): .request(body: body, token: token)
        case .message(let id, let sender):
          .deliver(from: sender, number: deliver(Envelope(from: sender, to: node, id: id)))
        }
      for envelope in event.sent {
        let number = linkCounts[[node, envelope.to], default: 0] + 1
        linkCounts[[node, envelope.to]] = number
        copies[envelope, default: []].append(Copy(number: number, sender: events.count))
      }
      let clock = event.call?.clock ?? ScriptedClock(uptime: 0, boot: 0, operation: 0)
      events.append(ScriptedEvent(kind, at: node, clock, effectsBeforeCrash: event.effectsBeforeCrash))
    }
  }

  /// Returns the number of the oldest such message that has not arrived, or else duplicates one.
  private mutating func deliver(_ envelope: Envelope) -> Int {
    guard let all = copies[envelope] else { return 0 }
    let index = all.firstIndex { !$0.hasArrived } ?? 0
    if all[index].hasArrived {
      events[all[index].sender].duplicated.append(
        LinkMessage(from: envelope.from, to: envelope.to, number: all[index].number))
    }
    copies[envelope]?[index].hasArrived = true
    return all[index].number
  }
}
