/// What `LinkControl` has changed in a world. A world without such commands has none, and pays nothing for them.
final class ControlledLinks {
  fileprivate var network: NetworkSettings?
  /// Nil unless the trace shows messages.
  fileprivate var shownTags: Set<String>?
  /// By link, as in `WorldCore.links`.
  fileprivate var isHeld: [Bool]
  /// By link, when its latest message arrives. Only FIFO links need it.
  private var lastArrivals: [Int]
  /// The messages that have reached the end of a held link.
  fileprivate(set) var waiting: [PendingEvent] = []

  fileprivate init(linkCount: Int) {
    isHeld = Array(repeating: false, count: linkCount)
    lastArrivals = Array(repeating: 0, count: linkCount)
  }

  var showsMessages: Bool { shownTags != nil }

  /// What the trace has of a message: all of it if its tag is shown, and otherwise nothing.
  func shownPart(of bytes: [UInt8]) -> [UInt8] {
    var reader = WireReader(bytes)
    guard let tag = try? reader.text(), shownTags?.contains(tag) == true else { return [] }
    return bytes
  }

  /// How a link treats a message. One that shrinking has made ordinary keeps only the network's latency.
  func profile(_ faults: LinkProfile, isOrdinary: Bool) -> LinkProfile {
    guard var link = network?.link(with: faults) else { return faults }
    if isOrdinary { link.lossPartsPerMillion = 0 }
    return link
  }

  /// On a FIFO link, keeps a new message from overtaking an earlier one, also after a pause or a hold.
  func keepOrder(of event: inout PendingEvent, on link: Int) {
    guard network?.isFIFO == true else { return }
    event.time = max(event.time, lastArrivals[link])
    event.tie = UInt64(event.number) << 16 | UInt64(link)
    lastArrivals[link] = event.time
  }

  /// Keeps a message that has reached the end of its link, if that is held. Returns whether it did.
  func holdBack(_ event: PendingEvent, on link: Int) -> Bool {
    guard isHeld[link], !event.bypassesHold else { return false }
    waiting.append(event)
    return true
  }
}

extension WorldCore {
  func perform(_ control: LinkControl) throws {
    let controlled = controlledLinks ?? ControlledLinks(linkCount: links.count)
    controlledLinks = controlled
    switch control {
    case .showMessages(let tags): controlled.shownTags = Set(tags)
    case .setNetwork(let network):
      guard network.isValid else { throw WireError.malformed(what: "the network's settings", offset: 0) }
      controlled.network = network
      recordFault(.control(control))
    case .hold(let from, let to, let isHeld):
      controlled.isHeld[try link(from, to)] = isHeld
      recordFault(.control(control))
      // Those of the other held links will only wait again.
      for event in controlled.waiting { requeue(event) }
      controlled.waiting = []
    case .deliver(let message):
      guard var event = takeCopy(of: message, from: controlled) else { return }
      event.time = now
      event.bypassesHold = true
      requeue(event)
    case .drop(let message):
      guard let event = takeCopy(of: message, from: controlled) else { return }
      recordFault(.control(control))
      recordArrival(of: event, isLost: true)
      messages.release(event.slot)
    case .duplicate(let message):
      guard let event = takeCopy(of: message, from: controlled) else { return }
      recordFault(.control(control))
      messages.retain(event.slot)
      for _ in 0..<2 { requeue(event) }
    }
  }

  /// Whether a message that is sent on this link now will wait.
  func isHeld(_ link: Int) -> Bool { controlledLinks?.isHeld[link] == true }

  private func requeue(_ event: PendingEvent) {
    var event = event
    event.time = max(event.time, now)
    queue.push(event)
  }

  /// Removes a copy that is in flight, waits on a held link, or waits for its paused receiver.
  private func takeCopy(of message: LinkMessage, from controlled: ControlledLinks) -> PendingEvent? {
    func isCopy(_ event: PendingEvent) -> Bool {
      event.kind == .message && !event.bypassesHold && Int(event.from) == message.from
        && Int(event.node) == message.to && Int(event.number) == message.number
    }
    if let index = controlled.waiting.firstIndex(where: isCopy) {
      return controlled.waiting.remove(at: index)
    }
    guard (1...processes.count).contains(message.to) else { return nil }
    if let index = processes[message.to - 1].held.firstIndex(where: isCopy) {
      return processes[message.to - 1].held.remove(at: index)
    }
    return queue.remove(.message, where: isCopy)
  }
}
