import Diagnosis
import TerminalOutput

/// One event of a run with all that is known of it.
struct EventPage {
  let picture: RunPicture
  let columns: Int
  /// How many changes of fields, and of the disk, are listed.
  var maxChanges: Int = 12
  /// How many printed lines are listed.
  var maxPrints: Int = 12

  private static let maxInputLines: Int = 24
  private static let maxEffectLines: Int = 5

  /// - Parameter code: The lines that its handler ran, if they are shown.
  func lines(of event: RunPicture.Event, code: [StoryLine]? = nil) -> [StoryLine] {
    var lines = [StoryLine.row(heading(event), nil, columns: columns, .grey)] + input(of: event)
    if let origin = origin(of: event) { lines.append(row(origin)) }
    for fault in picture.faults where fault.startEvent <= event.id && fault.endEvent ?? .max > event.id {
      let isElsewhere = fault.node != event.node && !fault.links.contains { $0.from == event.node }
      // The rows of the messages say what a slow or lossy link did to them.
      if code != nil, isElsewhere || [.slow, .lossy].contains(fault.kind) { continue }
      lines.append(
        .row(
          "  active fault: \(fault.story(nodeCount: picture.facts.nodeCount))", nil, columns: columns, .yellow
        ))
    }
    lines += code ?? []
    lines += (event.prints ?? []).folded(toCount: maxPrints) {
      wrapped("  print: " + $0, .green)
    } gap: {
      row("  ⋮ \($0.count) more printed lines")
    }
    lines += changes(of: event, isBrief: code != nil) + effects(of: event, showsCallers: code == nil)
    let broken = picture.violation.wrongStep == event.id ? picture.violation.findings : nil
    for note in event.notes + (broken ?? []) { lines += wrapped("  ! " + note.localized, .red) }
    return lines
  }

  /// What happened, with all that the message or the request carries, or the disk that the node starts from.
  private func input(of event: RunPicture.Event) -> [StoryLine] {
    let room = Self.maxInputLines * (columns - 12)
    var words = event.words
    var details: [Text] = []
    if let message = event.message.map({ picture.messages[$0] }), let value = message.value {
      if event.kind == .receive {
        words =
          "n\(event.node) receives \(message.label + " " + value.text(columns: room)) from n\(message.from)"
      } else {
        details = [Text(verbatim: value.text(columns: room))]
      }
    } else if let input = event.lines?.input {
      if event.kind == .receive {
        words = "n\(event.node) receives \(input) from n\(event.from ?? 0)"
      } else if !words.values.contains(where: { $0.contains(input) }) {
        details = [Text(verbatim: input)]
      }
    } else if event.boot ?? 1 > 1, picture.isHandledByStudent(event) {
      let disk = picture.contents(of: event.node, after: event.id - 1).disk
      details = [
        disk.children.isEmpty
          ? "the disk is empty" : "on the disk: " + Text(verbatim: disk.text(columns: room))
      ]
      if let keys = event.missingKeys { details.append("start looked in vain for \(keys)") }
    }
    return StoryLine.wrapped(words, columns: columns, indent: "  ", atMost: Self.maxInputLines, colour(event))
      + details.flatMap {
        StoryLine.wrapped("  " + $0, columns: columns, indent: "    ", atMost: Self.maxInputLines)
      }
  }

  /// - Parameter isBrief: Whether to leave out what the status reports, where the fields show the same.
  private func changes(of event: RunPicture.Event, isBrief: Bool) -> [StoryLine] {
    var lines: [StoryLine] = []
    for change in event.changes where !isBrief || event.fieldChanges.isEmpty {
      lines.append(row("  \(Screen.pad(verbatim: change.field, 9)) \(change.before) → \(change.after)"))
    }
    if let logChange = event.logChange { lines.append(row("  \(Screen.pad("log", 9)) \(logChange)")) }
    let rows = ChangeRows(columns: columns, limit: maxChanges)
    if !event.fieldChanges.isEmpty {
      lines +=
        [row("  fields that changed:")] + rows.lines(of: event.fieldChanges, source: event.source(ofField:))
    }
    if !event.diskChanges.isEmpty {
      lines += [row("  on the disk:")] + rows.lines(of: event.diskChanges) { _ in nil }
    }
    return lines
  }

  private func effects(of event: RunPicture.Event, showsCallers: Bool) -> [StoryLine] {
    if picture.facts.endsInHandler, event.id == picture.violation.failingEvent {
      return [row("  the run ended here, before any effect")]
    }
    guard !event.effects.isEmpty else {
      return [.lost, .crash].contains(event.kind) ? [] : [row("  no effects")]
    }
    var lines = [row("  effects, in order:")]
    var previous: RunPicture.Message?
    for effect in event.effects {
      let message = effect.message.map { picture.messages[$0] }
      var words = effect.words
      if let message {
        let isRepeated =
          message.value != nil && message.value == previous?.value && message.label == previous?.label
        let contents = message.value.map { message.label + " " + $0.text(columns: 3 * (columns - 12)) }
        words =
          isRepeated
          ? "send the same to n\(message.to)"
          : "send \(contents ?? effect.content ?? message.label) to n\(message.to)"
        words += fate(of: message)
      }
      previous = message
      // Its callers are shown too, so this is the line that asked for it, also in a helper.
      let place = effect.place == nil ? nil : effect.callers?.first ?? effect.source
      lines += StoryLine.wrapped(
        "    " + words, columns: columns, indent: "      ", atMost: Self.maxEffectLines
      )
      .placed(at: place, columns: columns)
      if showsCallers, let callers = effect.callers, callers.count > 1 {
        let files = callers.prefix(4).compactMap { $0.split(separator: "/").last }
        lines.append(.verbatim("      " + files.joined(separator: " ← "), columns: columns, .grey))
      }
    }
    return lines
  }

  private func wrapped(_ text: String, _ colour: Screen.Colour? = nil) -> [StoryLine] {
    StoryLine.wrapped(Text(verbatim: text), columns: columns, indent: "      ", atMost: 4, colour)
  }

  private func row(_ text: Text) -> StoryLine { .row(text, nil, columns: columns) }

  private func heading(_ event: RunPicture.Event) -> Text {
    var parts: [Text] = [
      "event \(event.id + 1) of \(picture.events.count)",
      Text(verbatim: Milliseconds.words(event.timeMicroseconds)),
    ]
    if picture.violation.event == event.id, picture.facts.endsInHandler {
      parts.append("✘ " + picture.facts.headline)
    } else if picture.violation.event == event.id, picture.facts.kind == .progress {
      parts.append("✘ up to here: \(picture.facts.headline)")
    } else if picture.violation.event == event.id {
      parts.append("✘ VIOLATED HERE: \(picture.facts.headline)")
    } else if let place = picture.violation.decisive.firstIndex(of: event.id) {
      parts.append("key event \(place + 1) of \(picture.violation.decisive.count)")
    } else if picture.violation.past.contains(event.id) {
      parts.append("led to the violation")
    }
    return parts.joined(by: " · ")
  }

  private func colour(_ event: RunPicture.Event) -> Screen.Colour {
    picture.violation.event == event.id ? .red : .bold
  }

  /// The event that sent the message which arrives here, or that set the timer.
  private func origin(of event: RunPicture.Event) -> Text? {
    if event.kind == .timer, let setter = picture.causes(of: event.id).first(where: { _ in true }) {
      let age = Milliseconds.words(event.timeMicroseconds - picture.events[setter].timeMicroseconds)
      return "  set \(age) before, in event \(setter + 1)"
    }
    guard let message = event.message.map({ picture.messages[$0] }) else { return nil }
    guard let first = message.arrivals.first, first < event.id else {
      return sending(of: message, before: event)
    }
    return sending(of: message, before: event) + "; " + "a duplicate of event \(first + 1)"
  }

  private func sending(of message: RunPicture.Message, before event: RunPicture.Event) -> Text {
    let age = Milliseconds.words(event.timeMicroseconds - message.sentMicroseconds)
    return switch (message.sentEvent, message.isDelayed) {
    case (let sent?, false): "  sent \(age) before, by n\(message.from) in event \(sent + 1)"
    case (let sent?, true): "  sent \(age) before, late, by n\(message.from) in event \(sent + 1)"
    case (nil, false): "  sent \(age) before, by n\(message.from), before what is shown"
    case (nil, true): "  sent \(age) before, late, by n\(message.from), before what is shown"
    }
  }

  /// What became of a message that was sent.
  private func fate(of message: RunPicture.Message) -> Text {
    if message.fate == .lost { return ", lost" }
    let arrivals: [Text] = message.arrivals.map { "event \($0 + 1)" }
    let losses: [Text] = message.losses.map { "lost in transit, event \($0 + 1)" }
    let flight: [Text] = message.inFlight > 0 ? ["still in flight at the end"] : []
    let ends = arrivals + losses + flight
    return (message.fate == .duplicated ? ", duplicated" : "")
      + (ends.isEmpty ? "" : " → " + ends.joined(by: ", "))
  }
}
