import LabKit
import Localization
import Runner

/// Adds to a picture what was seen inside the nodes.
extension RunPicture {
  private static let maxMessageColumns: Int = 600

  mutating func attach(_ inspection: Inspection) {
    lacksDebugger = inspection.lacksDebugger
    var table = StatementTable()
    for (node, handlers) in Dictionary(grouping: inspection.handlers, by: \.node).sorted(by: {
      $0.key < $1.key
    }) {
      attach(handlers, to: node, &table)
    }
    if !inspection.lastPrints.isEmpty, let last = events.lastIndex(where: \.runsHandler) {
      events[last].prints = inspection.lastPrints
    }
    if let last = events.lastIndex(where: \.runsHandler) {
      events[last].notes += inspection.lastWarnings ?? []
      if facts.endsInHandler, events[last].isInspected != true {
        attach(input: inspection.lastInput, lines: inspection.lastLines, to: last, &table)
      }
    }
    if events.contains(where: { $0.lines != nil }) { statements = table.statements }
    findOrigins()
  }

  private mutating func attach(
    input: InspectedValue?, lines: ExecutedLines?, to event: Int, _ table: inout StatementTable
  ) {
    if let message = events[event].message, let input { attach(input, toMessage: message) }
    events[event].lines = lines.map { table.add($0, keepsInput: events[event].message == nil) }
  }

  /// A key that is not there may just not have been written yet. Beside one that is not read, it suggests a typo.
  private mutating func attach(lookups: [String], of disk: InspectedValue, to event: Int) {
    let stored = disk.children.map(\.key)
    let missing = lookups.filter { !stored.contains($0) }
    guard !missing.isEmpty else { return }
    func list(_ keys: [String]) -> Text {
      Text(fromProgram: keys.map { "\"\($0)\"" }.joined(separator: ", "))
    }
    let unread = stored.filter { !lookups.contains($0) }
    if unread.isEmpty {
      events[event].missingKeys = list(missing)
    } else {
      events[event].notes.append(
        "start looked in vain for \(list(missing)), and did not read \(list(unread)) on the disk")
    }
  }

  private mutating func attach(_ contents: InspectedValue, toMessage message: Int) {
    var value = contents.payload
    // A message that wraps a request or a reply is named after it, so the name is not repeated.
    if let wrapped = value.children.first?.value, wrapped.text == messages[message].label + "(" {
      value.children.replaceSubrange(...0, with: wrapped.children)
    }
    guard !value.children.isEmpty else { return }
    messages[message].value = value
    messages[message].contents = value.text(columns: Self.maxMessageColumns)
  }

  private mutating func attach(_ handlers: [Inspection.Handler], to node: Int, _ table: inout StatementTable)
  {
    let start = nodesAtStart.firstIndex { $0.node == node }
    let leftOut = start.flatMap { nodesAtStart[$0].handlersLeftOut } ?? 0
    let own = events.indices.filter { events[$0].node == node && events[$0].runsHandler }
    let continuations = Dictionary(grouping: events.indices.filter { events[$0].continues != nil }) {
      events[$0].continues
    }
    var contents = Contents()
    for handler in handlers {
      let before = contents.fields
      for edit in handler.fields { contents.fields.apply(edit) }
      if let disk = handler.disk { contents.disk = disk.reduce(into: .empty) { $0.apply($1) } }
      guard handler.number > leftOut else {
        for edit in handler.effects.filter({ $0.receiver == 0 }).flatMap(\.edits) {
          contents.disk.apply(edit)
        }
        if let start { nodesAtStart[start].contents = contents }
        continue
      }
      guard own.indices.contains(handler.number - leftOut - 1) else { continue }
      let id = own[handler.number - leftOut - 1]
      events[id].isInspected = true
      events[id].notes += handler.warnings ?? []
      if events[id].boot ?? 1 > 1 { attach(lookups: handler.lookups ?? [], of: contents.disk, to: id) }
      attach(input: handler.input, lines: handler.lines, to: id, &table)
      if !handler.fields.isEmpty {
        events[id].allFieldChanges = before.changes(to: contents.fields)
        events[id].fields = FieldChange.lines(
          from: before, to: contents.fields, source: events[id].source(ofField:))
      }
      events[id].prints = handler.prints.isEmpty ? nil : handler.prints
      // The trace has only the effects that took place before a crash.
      var effects = handler.effects[...]
      for event in [id] + continuations[id, default: []] { attach(&effects, to: event, disk: &contents.disk) }
    }
    guard let start, let first = nodesAtStart[start].contents else { return }
    func lines(_ value: InspectedValue) -> [String: String] {
      FieldChange.lines(from: nil, to: value).reduce(into: [:]) { $0[$1.path] = $1.after }
    }
    nodesAtStart[start].fields = lines(first.fields)
    nodesAtStart[start].disk = lines(first.disk)
  }

  private mutating func attach(
    _ effects: inout ArraySlice<Inspection.Effect>, to event: Int, disk: inout InspectedValue
  ) {
    let before = disk
    for position in events[event].effects.indices {
      guard let effect = effects.popFirst() else { break }
      events[event].effects[position].callers = effect.callers.isEmpty ? nil : effect.callers
      if effect.receiver == 0 {
        for edit in effect.edits { disk.apply(edit) }
      } else if let message = events[event].effects[position].message, let value = effect.edits.first?.value {
        attach(value, toMessage: message)
      }
    }
    guard disk != before else { return }
    events[event].allDiskChanges = before.changes(to: disk)
    events[event].disk = FieldChange.lines(from: before, to: disk, source: events[event].source(ofDisk:))
  }

  /// A line that sends several kinds of message, or that persists or sets a timer for several callers, is in a helper.
  private mutating func findOrigins() {
    var uses: [String: Set<String>] = [:]
    for effect in events.lazy.flatMap(\.effects) {
      let callers = effect.callers ?? []
      guard let innermost = callers.first else { continue }
      let isSend = effect.kind == .send
      uses[innermost, default: []].insert((isSend ? effect.label : callers.dropFirst().first) ?? "")
    }
    for event in events.indices {
      for (position, effect) in events[event].effects.enumerated() {
        guard let callers = effect.callers, callers.count > 1, uses[callers[0], default: []].count > 1 else {
          continue
        }
        events[event].effects[position].origin = callers[1]
      }
    }
  }
}
