/// What the leader knows about one follower.
struct Progress: Hashable, Sendable {
  /// Only `replicate` allows more than one request in flight.
  enum State { case probe, replicate, snapshot }

  var state: State = .probe
  var match: Int = 0
  var next: Int
  var isPaused: Bool = false
  var isActive: Bool = false
  var acknowledgedRound: Int = 0

  mutating func become(_ newState: State) {
    state = newState
    next = match + 1
    isPaused = false
  }

  /// Records a successful reply. Returns false if it is outdated.
  mutating func acknowledge(_ index: Int) -> Bool {
    guard index > match || (index == match && state == .probe) else { return false }
    match = index
    next = max(next, index + 1)
    if state != .replicate { become(.replicate) }
    return true
  }

  /// Records a rejection. Returns false if it is outdated.
  mutating func backUp(rejected: Int, hint: Int) -> Bool {
    if state == .replicate {
      guard rejected > match else { return false }
      become(.probe)
      return true
    }
    guard next - 1 == rejected else { return false }
    next = max(min(rejected, hint + 1), match + 1)
    isPaused = false
    return true
  }
}
