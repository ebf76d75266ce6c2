import Diagnosis
import TerminalOutput

/// The faults and the events that decided a failure, in the order in which they happened. A run that fits is whole.
struct Timeline {
  /// Which events are wanted in which detail, in order of importance.
  typealias Priorities = [(events: ArraySlice<Int>, detail: EventLines.Detail)]
  private typealias Choice = [Int: (detail: EventLines.Detail, lines: [StoryLine])]

  /// Stands before an event that follows skipped ones.
  private static let gapMark: String = "⋮"

  /// What a terminal shows.
  private(set) var lines: [StoryLine] = []
  /// The events among them.
  private(set) var events: Set<Int> = []
  /// Whether it leaves out events.
  private(set) var skipsEvents: Bool = false

  private let picture: RunPicture
  private let columns: Int
  private let writer: EventLines

  /// Takes at most `limit` lines. It takes `spare` more only to show a whole run, or what a check cites.
  init(_ picture: RunPicture, _ priorities: Priorities, columns: Int, atMost limit: Int, spare: Int) {
    self.picture = picture
    self.columns = columns
    writer = EventLines(picture: picture, columns: columns)
    guard !picture.events.isEmpty else { return }
    if layOutWhole(priorities, atMost: limit, spare: spare) { return }
    layOutSelection(priorities, atMost: limit, spare: spare)
  }

  private var cited: ArraySlice<Int> {
    picture.requiredEvents.filter { picture.events[$0].kind != .crash }[...]
  }

  // MARK: A whole run

  private mutating func layOutWhole(_ priorities: Priorities, atMost limit: Int, spare: Int) -> Bool {
    let all = picture.events[...picture.lastRelevantEvent].map(\.id)
    guard picture.eventsLeftOut == 0, all.count <= limit + spare + picture.facts.nodeCount else { return false }
    // The first starts share a row, unless they matter.
    let starts = all.prefix { picture.events[$0].boot == 1 && picture.events[$0].notes.isEmpty && !cited.contains($0) }
    let merged = starts.count > 1 ? starts : []
    let listed = all.dropFirst(merged.count)
    let faults = FaultRows(picture, columns: columns).besideEveryEvent
    var chosen: Choice = [:]
    var room = limit + spare - faults.count - (merged.isEmpty ? 0 : 1)
    add([(listed, .brief), (cited.prefix(1), .usual)], to: &chosen, room: &room)
    guard chosen.count == listed.count, cited.prefix(1).allSatisfy({ chosen[$0]?.detail == .usual }) else {
      return false
    }
    room = max(room - spare, 0)
    let active = listed.reversed().filter { !picture.events[$0].fieldChanges.isEmpty }
    let wanted = priorities.map { (events: $0.events.filter(listed.contains)[...], detail: $0.detail) }
    add(wanted + [(active[...], .usual)], to: &chosen, room: &room)
    events = Set(all)
    lines = (merged.isEmpty ? [] : [row(ofStarts: merged)]) + ordered(chosen, faults)
    return true
  }

  private func row(ofStarts starts: ArraySlice<Int>) -> StoryLine {
    let nodes = starts.map { "n\(picture.events[$0].node)" }.joined(separator: ", ")
    return .row(Text(verbatim: "  #1–\(starts.count)  ") + "\(nodes) start", nil, columns: columns)
  }

  // MARK: A selection

  private mutating func layOutSelection(_ priorities: Priorities, atMost limit: Int, spare: Int) {
    let (summary, faults) = FaultRows(picture, columns: columns).selection(atMost: max(1, limit / 4))
    func layOut(reserving reserved: Int) -> (lines: [StoryLine], events: Set<Int>) {
      var chosen: Choice = [:]
      var room = limit + spare - summary.count - faults.count - reserved
      add([(cited.prefix(1), .brief)], to: &chosen, room: &room)
      // A marked step needs its details more than the check's tenth witness needs a row.
      if picture.violation.wrongStep != nil { add([(cited.prefix(1), .usual)], to: &chosen, room: &room) }
      add([(cited, .brief)], to: &chosen, room: &room)
      room = max(room - spare, 0)
      add(priorities, to: &chosen, room: &room)
      let shown = Set(chosen.keys).union(faults.compactMap(\.event))
      return (summary + ordered(chosen, faults, marksGapsOf: shown) + ending(after: shown), Set(chosen.keys))
    }
    let first = layOut(reserving: 0)
    let endingCount = ending(after: first.events.union(faults.compactMap(\.event))).count
    (lines, events) = endingCount == 0 ? first : layOut(reserving: endingCount)
    skipsEvents = lines.contains { $0.text.hasPrefix(Self.gapMark) }
  }

  /// The events after the last one that is shown, and the cited ones that found no room.
  private func ending(after shown: Set<Int>) -> [StoryLine] {
    let last = picture.lastRelevantEvent
    let next = (shown.max() ?? -1) + 1
    var parts: [Text] = []
    if next <= last { parts.append("more events, up to #\(last + 1)") }
    let missing = cited.filter { !shown.contains($0) }.sorted().map { "#\($0 + 1)" }
    if !missing.isEmpty { parts.append("the check also cites \(missing.joined(separator: ", "))") }
    guard !parts.isEmpty else { return [] }
    return [.row(Text(verbatim: Self.gapMark + " ") + parts.joined(by: "; "), nil, columns: columns, .grey)]
  }

  // MARK: Both

  private func add(_ priorities: Priorities, to chosen: inout Choice, room: inout Int) {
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

  private func ordered(_ chosen: Choice, _ faults: [FaultRows.Row], marksGapsOf shown: Set<Int>? = nil)
    -> [StoryLine]
  {
    let moments =
      faults.filter { $0.event.flatMap { chosen[$0] } == nil }.map { (position: $0.position, event: $0.event, lines: [$0.line]) }
      + chosen.map { (position: 3 * $0 + 1, event: Optional($0), lines: $1.lines) }
    return moments.sorted { $0.position < $1.position }.flatMap { moment in
      guard let shown, let event = moment.event, event > 0 || picture.eventsLeftOut > 0, !shown.contains(event - 1)
      else { return moment.lines }
      var lines = moment.lines
      lines[0].text = Self.gapMark + lines[0].text.dropFirst()
      return lines
    }
  }
}
