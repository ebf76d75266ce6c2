import Runner

/// Adds to a picture what was seen inside the nodes.
extension RunPicture {
  mutating func attach(_ inspection: Inspection) {
    for (node, handlers) in Dictionary(grouping: inspection.handlers, by: \.node) {
      attach(handlers, to: node)
    }
    if !inspection.lastPrints.isEmpty, let last = events.lastIndex(where: \.runsHandler) {
      events[last].prints = inspection.lastPrints
    }
    if let last = events.lastIndex(where: \.runsHandler) {
      events[last].notes += inspection.lastWarnings ?? []
    }
    findOrigins()
  }

  private mutating func attach(_ handlers: [Inspection.Handler], to node: Int) {
    let start = nodesAtStart.firstIndex { $0.node == node }
    let leftOut = start.flatMap { nodesAtStart[$0].handlersLeftOut } ?? 0
    let own = events.indices.filter { events[$0].node == node && events[$0].runsHandler }
    let continuations = Dictionary(grouping: events.indices.filter { events[$0].continues != nil }) {
      events[$0].continues
    }
    var contents = Contents()
    for handler in handlers {
      let fields = Self.apply(handler.fields, to: &contents.fields)
      if let disk = handler.disk { contents.disk = disk.reduce(into: [:]) { $0[$1.path] = $1.text } }
      guard handler.number > leftOut else {
        _ = Self.apply(handler.effects.flatMap(\.disk), to: &contents.disk)
        if let start {
          (nodesAtStart[start].fields, nodesAtStart[start].disk) = (contents.fields, contents.disk)
        }
        continue
      }
      guard own.indices.contains(handler.number - leftOut - 1) else { continue }
      let id = own[handler.number - leftOut - 1]
      events[id].isInspected = true
      events[id].notes += handler.warnings ?? []
      events[id].fields = fields.isEmpty ? nil : fields
      events[id].prints = handler.prints.isEmpty ? nil : handler.prints
      // The trace has only the effects that took place before a crash.
      var effects = handler.effects[...]
      for event in [id] + continuations[id, default: []] { attach(&effects, to: event, disk: &contents.disk) }
    }
  }

  private mutating func attach(
    _ effects: inout ArraySlice<Inspection.Effect>, to event: Int, disk: inout [String: String]
  ) {
    var changes: [FieldChange] = []
    for position in events[event].effects.indices {
      guard let effect = effects.popFirst() else { break }
      changes += Self.apply(effect.disk, to: &disk)
      events[event].effects[position].callers = effect.callers.isEmpty ? nil : effect.callers
      if let message = events[event].effects[position].message, !effect.contents.isEmpty {
        messages[message].contents = effect.contents
      }
    }
    events[event].disk = changes.isEmpty ? nil : changes
  }

  private static func apply(_ updates: [Inspection.Update], to lines: inout [String: String]) -> [FieldChange]
  {
    updates.compactMap { update in
      let before = lines[update.path]
      lines[update.path] = update.text
      return before == update.text ? nil : FieldChange(path: update.path, before: before, after: update.text)
    }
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
