extension WorldCore {
  /// Traps if the engine's own bookkeeping is wrong. No handler and no command can cause that.
  func assertInvariants() {
    var heldMessages = controlledLinks?.waiting.count ?? 0
    for index in processes.indices {
      if !processes[index].isUp {
        // A crash takes everything but the disk.
        precondition(processes[index].timers.isEmpty)
        precondition(processes[index].held.isEmpty)
        precondition(processes[index].openRequests.isEmpty)
      }
      for event in processes[index].held where event.kind == .message { heldMessages += 1 }
    }
    // Every copy of a message that was neither delivered nor lost is in exactly one place.
    precondition(messages.copiesInFlight == queue.messageCount + heldMessages)
  }
}
