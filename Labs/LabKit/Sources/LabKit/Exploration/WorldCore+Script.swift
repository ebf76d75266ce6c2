/// The engine's manual mode, in which it replays a counterexample of `lab explore` event by event.
extension WorldCore {
  /// Makes an event the only one of the next advance.
  func schedule(_ event: ScriptedEvent) {
    if !isHalted { links = links.map { _ in LinkProfile(duplicationPartsPerMillion: 1_000_000) } }
    (isHalted, scripted, extraordinary) = (true, event, event.duplicated.sorted())
  }

  func runScripted(_ event: ScriptedEvent) throws {
    defer { scripted = nil }
    let index = event.node - 1
    guard processes.indices.contains(index) else { return }
    setUptime(event.clock.uptime, of: index)
    var pending = PendingEvent(
      time: now, tie: 0, kind: .timer, node: UInt8(event.node), from: 0, slot: 0, number: 0)
    switch event.kind {
    case .start: return try perform(.boot(node: event.node))
    case .crash: return try perform(.crash(node: event.node))
    case .deliver(let sender, let number):
      guard
        let copy = queue.remove(
          .message, where: { $0.from == sender && $0.node == event.node && $0.number == number })
      else { return }
      // The script decides how often a message arrives.
      messages.retain(copy.slot)
      queue.push(copy)
      pending = copy
    case .timer(let name):
      guard let timer = processes[index].timers.firstIndex(where: { names.text($0.name) == name }) else {
        return
      }
      processes[index].timers[timer].later = nil
      pending.number = processes[index].timers[timer].generation
    case .request(let body, let token): (pending.kind, pending.slot) = (.request, store(body, token))
    }
    try run(pending)
  }

  /// Shows a node to a project's invariants as running, with this disk and clock.
  func pose(_ index: Int, disk: Disk, uptime: Int) {
    (processes[index].isUp, processes[index].disk) = (true, disk)
    setUptime(uptime, of: index)
  }

  /// Between its own events, the node's clock runs as slowly as the engine allows.
  private func setUptime(_ uptime: Int, of index: Int) {
    (processes[index].clockReading, processes[index].clockTime) = (uptime, now)
    processes[index].driftPartsPerMillion = -999_999
  }
}
