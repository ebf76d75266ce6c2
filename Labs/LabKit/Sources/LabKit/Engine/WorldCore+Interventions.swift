/// A change to a run with which `lab` tests a guess about the cause of a failure. Times are virtual.
public enum Intervention: Hashable, Sendable, Codable {
  /// A message is not lost. If it would be, it arrives once the time has come, its link is whole and its receiver is up.
  case deliver(LinkMessage, afterMicroseconds: Int)
  /// No node crashes at this time.
  case skipCrashes(atMicroseconds: Int)
  /// From a time on, a node's timer is set again whenever it is not running.
  case keepTimer(node: Int, timer: String, delayMicroseconds: Int, afterMicroseconds: Int)
}

extension WorldCore {
  private static var retryMicroseconds: Int { 10_000 }

  /// Whether the intervention prevents a crash now.
  var skipsCrashes: Bool { intervention == .skipCrashes(atMicroseconds: now) }

  /// Queues a message again instead of losing it, if the intervention is about that message.
  func rescue(_ event: PendingEvent) -> Bool {
    guard case .deliver(let message, let time) = intervention,
      message == LinkMessage(from: Int(event.from), to: Int(event.node), number: Int(event.number))
    else { return false }
    var event = event
    event.time = max(time, now + Self.retryMicroseconds)
    queue.push(event)
    return true
  }

  /// Sets the timer that the intervention keeps running.
  func keepTimer() {
    guard case .keepTimer(let node, let timer, let delay, let time) = intervention, now >= time,
      processes.indices.contains(node - 1), processes[node - 1].isUp
    else { return }
    let name = names.number(of: timer)
    guard !processes[node - 1].timers.contains(where: { $0.name == name }) else { return }
    setTimer(name, max(1_000, delay), node - 1)
  }
}
