import Diagnosis
import TerminalOutput

/// The faults and the events that decided a failure, in the order in which they happened. A run that fits is whole.
struct Timeline {
  /// Which events are wanted in which detail, in order of importance.
  typealias Priorities = [(events: ArraySlice<Int>, detail: EventLines.Detail)]
  private typealias Choice = [Int: (detail: EventLines.Detail, lines: [StoryLine])]

  /// The lines that a timeline may take.
  struct Room {
    /// For the events that tell most.
    let usual: Int
    /// Besides, for what a check cites, or for the rest of the run.
    let spare: Int
    /// Besides, for the rest of a very short run, in place of the nodes' final state.
    let state: Int
  }

  /// Stands before an event that follows skipped ones.
  private static let gapMark: String = "⋮"
  private static let maxEventsOfShortRun: Int = 12

  /// What a terminal shows.
  private(set) var lines: [StoryLine] = []
  /// The events among them.
  private(set) var events: Set<Int> = []
  /// Whether it leaves out events.
  private(set) var skipsEvents: Bool = false

  private let picture: RunPicture
  private let columns: Int
  private let writer: EventLines

  init(_ picture: RunPicture, _ priorities: Priorities, columns: Int, room: Room) {
    self.picture = picture
    self.columns = columns
    writer = EventLines(picture: picture, columns: columns)
    guard !picture.events.isEmpty else { return }
    let (summary, faults) = FaultRows(picture, columns: columns).selection(atMost: max(1, room.usual / 4))
    var chosen: Choice = [:]
    add(priorities, to: &chosen, atMost: room.usual - summary.count - faults.count)
    if layOutWholeRun(around: chosen, room: room) { return }
    // The last row says what is left out at the end.
    let cited = cited
    add([(cited, .brief)], to: &chosen, atMost: room.usual + room.spare - summary.count - faults.count - 1)
    events = Set(chosen.keys)
    let shown = events.union(faults.compactMap(\.event))
    lines = summary + ordered(chosen, faults, shown: shown) + ending(after: shown, cited: cited)
    skipsEvents = lines.contains { $0.text.hasPrefix(Self.gapMark) }
  }

  /// The events that the verdict rests on. The row of a cited reply says which request it answers.
  private var cited: ArraySlice<Int> {
    let required = picture.requiredEvents
    let answered = picture.operations.filter {
      $0.isConcerned && $0.replies.contains(where: required.contains)
    }
    let requests = Set(answered.flatMap(\.requests)).subtracting(answered.flatMap(\.replies))
    return required.filter { picture.events[$0].kind != .crash && !requests.contains($0) }[...]
  }

  /// Adds all other events to the chosen ones; false if they do not fit.
  private mutating func layOutWholeRun(around chosen: Choice, room: Room) -> Bool {
    let all = picture.events[...picture.lastRelevantEvent].map(\.id)
    let limit = room.usual + room.spare + (all.count <= Self.maxEventsOfShortRun ? room.state : 0)
    guard picture.eventsLeftOut == 0, all.count <= limit + picture.facts.nodeCount else { return false }
    let starts = all.prefix {
      picture.events[$0].boot == 1 && picture.events[$0].notes.isEmpty && chosen[$0] == nil
    }
    let head = starts.count > 1 ? [row(ofStarts: starts)] : []
    let listed = all.dropFirst(head.isEmpty ? 0 : starts.count)
    let faults = FaultRows(picture, columns: columns).besideEveryEvent
    var chosen = chosen
    add([(listed, .brief)], to: &chosen, atMost: limit - faults.count - head.count - 1)
    guard listed.allSatisfy({ chosen[$0] != nil }) else { return false }
    let active = listed.filter { !picture.events[$0].fieldChanges.isEmpty }
    add([(active[...], .usual)], to: &chosen, atMost: room.usual - faults.count - head.count)
    events = Set(all)
    lines = head + ordered(chosen, faults, shown: events) + ending(after: events, cited: [])
    return true
  }

  private func row(ofStarts starts: ArraySlice<Int>) -> StoryLine {
    let nodes = starts.map { "n\(picture.events[$0].node)" }.joined(separator: ", ")
    return .row(Text(verbatim: "  @1–\(starts.count)  ") + "\(nodes) start", nil, columns: columns)
  }

  /// The events after the last one that is shown, and the cited ones that found no room.
  private func ending(after shown: Set<Int>, cited: ArraySlice<Int>) -> [StoryLine] {
    let last = picture.events.count - 1
    var parts: [Text] = []
    if shown.max() ?? -1 < last { parts.append("more events, up to @\(last + 1)") }
    let missing = cited.filter { !shown.contains($0) }.sorted().map { "@\($0 + 1)" }
    if !missing.isEmpty { parts.append("the check also cites \(missing.joined(separator: ", "))") }
    guard !parts.isEmpty else { return [] }
    return [.row(Text(verbatim: Self.gapMark + " ") + parts.joined(by: "; "), nil, columns: columns, .grey)]
  }

  /// - Parameter limit: The lines of all chosen events together.
  private func add(_ priorities: Priorities, to chosen: inout Choice, atMost limit: Int) {
    var room = chosen.values.reduce(limit) { $0 - $1.lines.count }
    for (events, detail) in priorities {
      for id in events where detail.rawValue > chosen[id]?.detail.rawValue ?? -1 {
        let lines = writer.lines(of: picture.events[id], detail)
        let cost = lines.count - (chosen[id]?.lines.count ?? 0)
        guard cost <= room else { continue }
        room -= cost
        chosen[id] = (detail, lines)
      }
    }
  }

  private func ordered(_ chosen: Choice, _ faults: [FaultRows.Row], shown: Set<Int>) -> [StoryLine] {
    let unlisted = faults.filter { $0.event.flatMap { chosen[$0] } == nil }
    let moments =
      unlisted.map { (position: $0.position, event: $0.event, lines: [$0.line]) }
      + chosen.map { (position: 3 * $0 + 1, event: Optional($0), lines: $1.lines) }
    return moments.sorted { $0.position < $1.position }.flatMap { moment in
      var lines = moment.lines
      if let event = moment.event, event + picture.eventsLeftOut > 0, !shown.contains(event - 1) {
        lines[0].text = Self.gapMark + lines[0].text.dropFirst()
      }
      return lines
    }
  }
}
