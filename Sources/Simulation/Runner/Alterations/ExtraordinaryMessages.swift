import LabKit

/// The messages of a run that a link lost, duplicated or delayed by chance. Those lost on a cut link do not count.
package enum ExtraordinaryMessages {
  /// Those of a trace, in order.
  package static func of(_ trace: [UInt8]) -> [LinkMessage] {
    var found: Set<LinkMessage> = []
    var sendTimes: [LinkMessage: Int] = [:]
    var cuts = CutLinks()
    var maxDelay = LinkProfile().delayMicroseconds.upperBound
    try? EventReader.read(trace) { event, _ in
      cuts.see(event)
      if case .control(.setNetwork(let network)) = event.faultCommand {
        maxDelay = network.maxDelayMicroseconds
      }
      switch event.kind {
      case .sent(let message, _):
        sendTimes[message.id] = event.microseconds
        if cuts.isAlteredByChance(event) { found.insert(message.id) }
      case .received(let message):
        if let sent = sendTimes[message.id], event.microseconds - sent > maxDelay { found.insert(message.id) }
      default: break
      }
    }
    return found.sorted()
  }
}

/// The links that are cut at some point of a trace.
struct CutLinks {
  private struct Link: Hashable {
    let from: Int
    let to: Int
  }

  private var links: Set<Link> = []

  var isEmpty: Bool { links.isEmpty }

  mutating func see(_ event: TraceEvent) {
    guard case .cut(let from, let to, let isCut) = event.faultCommand else { return }
    if isCut { links.insert(Link(from: from, to: to)) } else { links.remove(Link(from: from, to: to)) }
  }

  /// Whether the event sends a message that is lost or duplicated although its link is not cut.
  func isAlteredByChance(_ event: TraceEvent) -> Bool {
    guard case .sent(let message, let fate) = event.kind else { return false }
    return fate != .ordinary && !links.contains(Link(from: message.from, to: message.to))
  }
}
