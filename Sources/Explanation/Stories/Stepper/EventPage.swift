import Diagnosis
import TerminalOutput

/// One event of a run with all that is known of it.
struct EventPage {
  let picture: RunPicture
  let columns: Int

  func lines(of event: RunPicture.Event) -> [StoryLine] {
    var lines = [StoryLine.row(heading(event), nil, columns: columns, .grey)]
    lines += StoryLine.wrapped(event.words, columns: columns, indent: "  ", atMost: 3, colour(event))
    if let origin = origin(of: event) { lines.append(row(origin)) }
    if let contents = event.message.flatMap({ picture.messages[$0].contents }),
      !event.words.values.contains(where: { $0.contains(contents) })
    {
      lines += StoryLine.wrapped("  \(contents)", columns: columns, indent: "  ", atMost: 8)
    }
    lines += (event.prints ?? []).flatMap { wrapped("  print: " + $0, .green) }
    for fault in picture.faults where fault.startEvent <= event.id && fault.endEvent ?? .max > event.id {
      lines.append(.row("  active fault: \(fault.story)", nil, columns: columns, .yellow))
    }
    for change in event.changes {
      lines.append(row("  \(Screen.pad(verbatim: change.field, 9)) \(change.before) → \(change.after)"))
    }
    if let logChange = event.logChange { lines.append(row("  \(Screen.pad("log", 9)) \(logChange)")) }
    lines += changes(event.fieldChanges, under: "  fields that changed:")
    lines += changes(event.diskChanges, under: "  on the disk:")
    if event.effects.isEmpty {
      if event.kind != .lost && event.kind != .crash { lines.append(row("  no effects")) }
    } else {
      lines.append(row("  effects, in order:"))
    }
    for effect in event.effects {
      lines.append(.row("    " + effect.words + fate(of: effect), effect.place, columns: columns))
      if let callers = effect.callers, callers.count > 1 {
        let files = callers.prefix(4).compactMap { $0.split(separator: "/").last }
        lines.append(.verbatim("      " + files.joined(separator: " ← "), columns: columns, .grey))
      }
    }
    let broken = picture.violation.wrongStep == event.id ? picture.violation.findings : nil
    for note in event.notes + (broken ?? []) { lines += wrapped("  ! " + note.localized, .red) }
    return lines
  }

  private static let mostChanges = 12

  private func changes(_ changes: [ValueChange], under title: Text) -> [StoryLine] {
    guard !changes.isEmpty else { return [] }
    let rest = changes.count - Self.mostChanges
    return [row(title)]
      + changes.prefix(Self.mostChanges).flatMap {
        wrapped("    " + FieldSummary.text(of: [$0], columns: 2 * columns))
      }
      + (rest > 0 ? [StoryLine("    … and \(rest) more")] : [])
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
    if picture.violation.event == event.id {
      parts.append("✘ VIOLATED HERE: \(picture.facts.headline)")
    } else if let place = picture.violation.decisive.firstIndex(of: event.id) {
      parts.append("decisive, \(place + 1) of \(picture.violation.decisive.count)")
    } else if picture.violation.past.contains(event.id) {
      parts.append("led to the violation")
    }
    return parts.joined(by: " · ")
  }

  private func colour(_ event: RunPicture.Event) -> Screen.Colour {
    picture.violation.event == event.id ? .red : .bold
  }

  /// When and by which event the message was sent that arrives here.
  private func origin(of event: RunPicture.Event) -> Text? {
    guard let number = event.message else { return nil }
    let message = picture.messages[number]
    let age = Milliseconds.words(event.timeMicroseconds - message.sentMicroseconds)
    return switch (message.sentEvent, message.isDelayed) {
    case (let sent?, false): "  sent \(age) before, by n\(message.from) in event \(sent + 1)"
    case (let sent?, true): "  sent \(age) before, late, by n\(message.from) in event \(sent + 1)"
    case (nil, false): "  sent \(age) before, by n\(message.from), before what is shown"
    case (nil, true): "  sent \(age) before, late, by n\(message.from), before what is shown"
    }
  }

  /// What became of a message that was sent.
  private func fate(of effect: RunPicture.Effect) -> Text {
    guard let number = effect.message else { return "" }
    let message = picture.messages[number]
    let arrivals: [Text] = message.arrivals.map { "event \($0 + 1)" }
    let losses: [Text] = message.losses.map { "lost in transit, event \($0 + 1)" }
    let flight: [Text] = message.inFlight > 0 ? ["still in flight at the end"] : []
    let ends = arrivals + losses + flight
    return ends.isEmpty ? "" : " → " + ends.joined(by: ", ")
  }
}
