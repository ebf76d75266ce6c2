import Localization

/// What happened to a timer in a run.
package struct TimerHistory {
  /// An event in which the timer fired, was set or cancelled, or was lost in a crash.
  package struct Entry {
    /// The event's id.
    package let event: Int
    /// What became of the timer, each with the student's line. Its firing is the event itself.
    package let changes: [(text: Text, source: String?)]
  }

  /// One node's timer.
  struct State {
    let node: Int
    let name: String
    var isRunning: Bool = false
    var lastFiring: RunPicture.Event?
    /// The handlers that have reset it since it was last started.
    var resets: [(event: Int, place: String?)] = []
    /// When that was.
    var startMicroseconds: Int = 0
    var delayMicroseconds: Int = 0

    var summary: Text {
      let firing: Text =
        lastFiring.map { "n\(node)'s timer \(name) last fired at \($0.milliseconds) ms." }
        ?? "n\(node)'s timer \(name) has not fired."
      guard isRunning else { return firing + " " + "It is not running." }
      guard resets.count > 1, let place = resets.last?.place else { return firing + " " + "It is running." }
      return firing + " "
        + "Since \(startMicroseconds / 1_000) ms it was reset \(resets.count) times, last at \(place)."
    }
  }

  /// In the order of the run.
  package private(set) var entries: [Entry] = []
  /// By node, at the end of the run.
  private(set) var states: [Int: State] = [:]

  /// A sentence per node on how the timer ends.
  package var summaries: [Text] { states.sorted { $0.key < $1.key }.map(\.value.summary) }

  /// Follows the timer that a query names.
  package init(of query: FieldQuery, in run: RunPicture) {
    let events = run.events.filter { query.node ?? $0.node == $0.node && run.isHandledByStudent($0) }
    self.init(of: query.name, in: events)
  }

  init(of name: String, in events: [RunPicture.Event]) {
    for event in events {
      var state = states[event.node] ?? State(node: event.node, name: name)
      var changes: [(text: Text, source: String?)] = []
      let fires = event.kind == .timer && event.label == name
      if fires { state.lastFiring = event }
      if event.kind == .crash, state.isRunning { changes.append(("the timer is lost", nil)) }
      if fires || [.crash, .start].contains(event.kind) { state.isRunning = false }
      for effect in event.effects where effect.label == name {
        if let text = Self.apply(effect, of: event, to: &state) { changes.append((text, effect.place)) }
      }
      guard fires || !changes.isEmpty else { continue }
      entries.append(Entry(event: event.id, changes: changes))
      states[event.node] = state
    }
  }

  /// Returns what the effect does to the timer; nil if nothing.
  private static func apply(_ effect: RunPicture.Effect, of event: RunPicture.Event, to state: inout State)
    -> Text?
  {
    if effect.kind == .cancelTimer, state.isRunning {
      state.isRunning = false
      return "cancels the timer"
    }
    guard effect.kind == .setTimer else { return nil }
    state.delayMicroseconds = effect.delayMicroseconds ?? 0
    let delay = state.delayMicroseconds / 1_000
    if state.isRunning {
      state.resets.append((event.id, effect.place))
      return "resets the running timer to \(delay) ms"
    }
    state.isRunning = true
    state.resets = []
    state.startMicroseconds = event.timeMicroseconds
    return "sets the timer to \(delay) ms"
  }
}
