import Diagnosis
import Runner
import TerminalOutput

/// One event in a story: a line for it, and indented lines for what its handler printed, changed and sent.
package struct EventLines {
  /// How much of an event is shown.
  enum Detail: Int {
    /// What arrived, and what came of it.
    case brief
    /// Also a line each for its prints, changes and effects.
    case usual
    /// The same with two lines each.
    case full
    /// The same with three.
    case long
  }

  let picture: RunPicture
  let columns: Int

  private static let indent = String(repeating: " ", count: 4)
  /// What breaking a line between words may waste.
  private static let wrappingLoss: Int = 12

  /// A time, right-aligned, as the lines of a listing begin.
  package static func time(_ microseconds: Int, width: Int = 11) -> String {
    (tenths(of: microseconds) + " ms").rightAligned(inColumns: width) + "  "
  }

  /// Milliseconds with one decimal.
  static func tenths(of microseconds: Int) -> String { "\(microseconds / 1_000).\(microseconds / 100 % 10)" }

  /// What happened, without what came of it.
  func heading(of event: RunPicture.Event) -> [StoryLine] {
    var event = event
    event.meaning = nil
    return headline(of: event, end: "", atMost: 3, nil, showsContents: true)
      + (event.isInterrupted == true ? notes(of: event, atMost: 1) : [])
  }

  func lines(of event: RunPicture.Event, _ detail: Detail) -> [StoryLine] {
    let hasEndedProgram = picture.facts.endsInHandler && event.id == picture.violation.failingEvent
    let effects = EffectList(of: event, in: picture)
    let isMarked = event.id == picture.violation.wrongStep
    let listsEffects = detail != .brief && !effects.isEmpty
    var end: Text = listsEffects ? "" : outcome(of: event, effects)
    if hasEndedProgram { end = " ✘" }
    if isMarked { end += " ◀" }
    let colour: Screen.Colour? = event.runsHandler || event.kind == .continued ? nil : .yellow
    // The reason for ignoring a message is in its contents.
    let headlineRows = max(event.id == picture.violation.ignored ? 2 : 1, detail.rawValue)
    var lines = headline(
      of: event, end: end, atMost: headlineRows, hasEndedProgram || isMarked ? .red : colour)
    let headlineEnd = lines.count - 1
    if detail == .brief, end == "", event.runsHandler { addChange(of: event, to: &lines[headlineEnd]) }
    if detail != .brief {
      lines += prints(of: event, atMost: detail.rawValue) + changes(of: event, atMost: detail.rawValue)
      if listsEffects { add(effects, to: &lines, headlineEnd: headlineEnd, atMost: detail.rawValue) }
    }
    return lines + notes(of: event, atMost: max(1, detail.rawValue))
  }

  /// Adds the handler's main change to its only row, if there is room.
  private func addChange(of event: RunPicture.Event, to line: inout StoryLine) {
    let changes = picture.rankedChanges(of: event).filter { picture.noise?.contains($0) != true }
    guard let first = changes.first, event.meaning?.consequences.isEmpty != false else { return }
    let rest = changes.count > 1 ? "; …" : ""
    let room = columns - (line.text + " → " + rest).displayColumns
    let text = FieldSummary.text(of: [first], columns: columns)
    // A field's own name may stand for its path.
    let short = FieldSummary.textWithoutPath(of: first, columns: columns)
    if let fitting = [text, short].compactMap(\.self).first(where: { $0.displayColumns <= room }) {
      line.text += " → " + fitting + rest
    }
  }

  private func notes(of event: RunPicture.Event, atMost count: Int) -> [StoryLine] {
    event.notes.prefix(count).flatMap { indented("! \($0)", atMost: 3, .yellow) }
  }

  private func headline(
    of event: RunPicture.Event, end: Text, atMost count: Int, _ colour: Screen.Colour?,
    showsContents: Bool = false
  )
    -> [StoryLine]
  {
    func text(messageColumns: Int) -> Text {
      var event = event
      if event.kind == .lost { event.words = event.briefStory }
      if event.kind == .receive, let message = event.message.map({ picture.messages[$0] }) {
        let contents = showsContents ? message.value?.text(columns: messageColumns) : nil
        let shown =
          contents.map { message.label + " " + $0 }
          ?? picture.text(of: message, describedAs: event.content, columns: messageColumns)
        event.words = "n\(event.node) receives \(shown) from n\(message.from)"
        if message.arrivals.first != event.id { event.words = "\(event.words), a duplicate" }
      }
      return Text(verbatim: "  @\(event.number) " + Self.time(event.timeMicroseconds, width: 0))
        + (event.story + end).mappingValues(FieldSummary.abbreviated)
    }
    let width = text(messageColumns: 0).localized.displayColumns
    let count = max(count, width > columns ? 2 : 1)
    var lines = StoryLine.wrapped(
      text(messageColumns: room(inLines: count) + Self.indent.count - width), columns: columns,
      indent: Self.indent + "  ", atMost: count + 1, colour)
    // A mark does not stand alone in a row.
    if lines.count > 1, lines[lines.count - 1].text.trimmed.count == 1,
      let space = lines[lines.count - 2].text.lastIndex(of: " ")
    {
      let word = lines[lines.count - 2].text[space...]
      lines[lines.count - 2].text.removeSubrange(space...)
      lines[lines.count - 1].text = Self.indent + " " + word + " " + lines[lines.count - 1].text.trimmed
    }
    return lines
  }

  private func room(inLines count: Int) -> Int {
    count * (columns - Self.indent.count) - (count - 1) * Self.wrappingLoss
  }

  private func indented(_ text: Text, atMost count: Int, _ colour: Screen.Colour? = nil) -> [StoryLine] {
    StoryLine.wrapped(
      Text(verbatim: Self.indent) + text, columns: columns, indent: Self.indent + "  ", atMost: count, colour)
  }

  /// Adds the effects, and their source line after them, or else after the headline if it fits there.
  private func add(_ effects: EffectList, to lines: inout [StoryLine], headlineEnd: Int, atMost count: Int) {
    let place = effects.place?.end(inColumns: columns / 2) ?? ""
    let start = columns - place.displayColumns
    lines += indented(
      effects.text(columns: room(inLines: count) - place.displayColumns - 2), atMost: count + 1)
    guard !place.isEmpty else { return }
    let index =
      [lines.count - 1, headlineEnd].first { lines[$0].text.displayColumns + 2 <= start } ?? lines.count
    if index == lines.count { lines.append(StoryLine()) }
    lines[index].text = Screen.pad(verbatim: lines[index].text, start) + place
  }

  /// The handler's last prints, with repetitions folded. A long one keeps its end, because a logger's prefix comes first.
  private func prints(of event: RunPicture.Event, atMost limit: Int) -> [StoryLine] {
    let prints = (event.prints ?? []).grouped(by: \.self).map {
      $0[0] + ($0.count > 1 ? " (×\($0.count))" : "")
    }
    return prints.suffix(limit).enumerated().map { position, text in
      let omitted = position == 0 && prints.count > limit ? "(+\(prints.count - limit)) " : ""
      let start = Self.indent + "print: " + omitted
      return .verbatim(start + text.end(inColumns: columns - start.count), columns: columns, .green)
    }
  }

  /// What a handler did in a few words, where nothing else on its line says so.
  private func outcome(of event: RunPicture.Event, _ effects: EffectList) -> Text {
    guard event.runsHandler, picture.facts.faultyNodes?.contains(event.node) != true else { return "" }
    let hasConsequences = event.meaning?.consequences.isEmpty == false
    let isOrdinary = event.kind != .start && event.isInterrupted != true
    var parts: [Text] = []
    if isOrdinary, let reply = effects.reply {
      parts = [reply]
    } else if !hasConsequences, picture.violation.cited?.contains(event.id) == true {
      parts = effects.outputs
    }
    parts +=
      effects.sends(onlyWithFaults: hasConsequences || !parts.isEmpty || !isOrdinary).map { [$0] } ?? []
    if !parts.isEmpty { return (hasConsequences ? "; " : " → ") + parts.joined(by: "; ") }
    guard isOrdinary, !hasConsequences else { return "" }
    let isIgnored = effects.isEmpty && event.isInspected == true && event.fieldChanges.isEmpty
    return isIgnored ? " → does nothing" : ""
  }

  private func changes(of event: RunPicture.Event, atMost count: Int) -> [StoryLine] {
    func lines(_ changes: [ValueChange], title: Text = "") -> [StoryLine] {
      guard !changes.isEmpty else { return [] }
      let text = FieldSummary.text(
        of: changes, columns: room(inLines: count) - title.localized.displayColumns,
        preferring: picture.mentionsSubject)
      return indented(title + Text(verbatim: text), atMost: count, .grey)
    }
    var changes = picture.rankedChanges(of: event)
    // In a ring or a clock, hashes and times are all the data that a request changes.
    if event.kind != .start, event.kind != .request || !picture.substantialChanges(of: event).isEmpty {
      changes.removeAll { picture.noise?.contains($0) == true }
    }
    guard count > 1, event.isInspected == true else { return lines(changes) }
    // The disk matters where it is all that a crash leaves of the handler.
    let next = picture.events[(event.id + 1)...].first {
      $0.node == event.node && ($0.kind == .crash || !$0.diskChanges.isEmpty)
    }
    if next?.kind == .crash, event.kind != .start {
      return lines(changes) + lines(event.diskChanges, title: "on the disk: ")
    }
    guard event.boot ?? 1 > 1 else { return lines(changes) }
    // This tells a value that was not persisted from one that was not loaded.
    let disk = picture.contents(of: event.node, after: event.id - 1).disk
    let values = disk.text(columns: room(inLines: count) - 16, preferring: picture.mentionsSubject)
    guard !disk.children.isEmpty else {
      return lines(changes) + indented("the disk is empty", atMost: count, .grey)
    }
    // A key that was never written is not a clue, unless the restart has lost something.
    let missingKeys = changes.isEmpty ? nil : event.missingKeys
    return lines(changes) + indented("on the disk: " + Text(verbatim: values), atMost: count, .grey)
      + (missingKeys.map { indented("start looked in vain for \($0)", atMost: 1, .grey) } ?? [])
  }
}
