import Diagnosis
import TerminalOutput

/// One event in a story: a line for it, and indented lines for what its handler printed, changed and sent.
package struct EventLines {
  let picture: RunPicture
  let columns: Int

  private static let indent: String = String(repeating: " ", count: 15)
  private static let maxPrints: Int = 2
  private static let maxContentsLength: Int = 125

  /// A time, right-aligned, as a story's lines begin.
  package static func time(_ microseconds: Int) -> String {
    let text = "\(microseconds / 1_000).\(microseconds / 100 % 10) ms"
    return String(repeating: " ", count: max(0, 11 - text.count)) + text + "  "
  }

  /// The lines of an event. A detailed one also has its message in full, its changes and its effects.
  func lines(of event: RunPicture.Event, isViolation: Bool, isDetailed: Bool) -> [StoryLine] {
    let time = Self.time(event.timeMicroseconds)
    let effect = event.effects.first { $0.note != nil } ?? (isDetailed ? mainEffect(of: event) : nil)
    let place = effect?.place == nil ? event.place : nil
    let (colour, mark): (Screen.Colour?, String) = isViolation ? (.red, " ✘") : (nil, "")
    let end: Text = effect == nil && !isViolation ? outcome(of: event) : ""
    let story = story(of: event, isDetailed: isDetailed) + end
    var lines: [StoryLine]
    if isDetailed {
      lines = wrapped("\(time)\(story)\(mark)", place: place, atMost: isViolation ? 3 : 2, colour)
    } else {
      lines = [
        .row(
          "\(time)\(story)", place, columns: columns, colour, brief: "\(time)\(event.briefStory)\(end)",
          mark: mark)
      ]
    }
    lines += prints(of: event) + changes(of: event, isDetailed: isDetailed)
    if let effect {
      let text = effect.words.mappingValues(FieldSummary.abbreviated) + otherEffects(than: effect, in: event)
      lines += wrapped("\(Self.indent)\(text)", place: effect.place, atMost: isDetailed ? 2 : 1, nil)
      if let note = effect.note { lines.append(.row("\(Self.indent)↑ \(note)", nil, columns: columns, .red)) }
    }
    return lines + event.notes.flatMap { wrapped("\(Self.indent)! \($0)", place: nil, atMost: 2, .red) }
  }

  /// The handler's last prints, with repetitions folded.
  func prints(of event: RunPicture.Event, atMost limit: Int = maxPrints) -> [StoryLine] {
    let prints = (event.prints ?? []).grouped(by: \.self).map {
      $0[0] + ($0.count > 1 ? " (×\($0.count))" : "")
    }
    return prints.suffix(limit).enumerated().map { position, text in
      let omitted = position == 0 && prints.count > limit ? "(+\(prints.count - limit)) " : ""
      return .verbatim(Self.indent + "print: " + omitted + text, columns: columns, .green)
    }
  }

  /// A text with its source line at the end. If both do not fit, the text gets another line or is cut.
  private func wrapped(_ text: Text, place: String?, atMost limit: Int, _ colour: Screen.Colour?)
    -> [StoryLine]
  {
    var lines = StoryLine.wrapped(text, columns: columns, indent: Self.indent + "  ", atMost: limit, colour)
    guard let place, let last = lines.last else { return lines }
    let room = columns - place.displayColumns - 2
    if last.text.displayColumns > room, room > columns / 2 {
      lines = StoryLine.wrapped(text, columns: room, indent: Self.indent + "  ", atMost: .max, colour)
      if lines.count > limit {
        lines = StoryLine.wrapped(text, columns: columns, indent: Self.indent + "  ", atMost: limit, colour)
      }
    }
    lines[lines.count - 1] = .row(
      Text(verbatim: lines[lines.count - 1].text), place, columns: columns, colour)
    return lines
  }

  /// The trace abbreviates a long message, so an inspected one is shown instead if it is short enough.
  private func story(of event: RunPicture.Event, isDetailed: Bool) -> Text {
    var event = event
    if isDetailed, event.kind == .receive, let message = event.message.map({ picture.messages[$0] }),
      event.content?.contains(where: { $0 == "×" || $0 == "…" }) == true,
      let contents = contents(of: message)
    {
      event.words = "n\(event.node) receives \(message.label + " (" + contents + ")") from n\(message.from)"
    }
    return event.story.mappingValues(FieldSummary.abbreviated)
  }

  /// What a message carries, without the fields that all messages of the run share if it is too long with them.
  private func contents(of message: RunPicture.Message) -> String? {
    guard let contents = message.contents else { return nil }
    let own = RunPicture.FieldChange.parts(of: "(\(contents))").filter { part in
      !picture.messages.allSatisfy { $0.contents?.contains(part) ?? true }
    }
    let candidates = [contents] + (own.isEmpty ? [] : ["…, " + own.joined(separator: ", ")])
    return candidates.map(FieldSummary.abbreviated).first { $0.count <= Self.maxContentsLength }
  }

  /// What a handler did in a few words, where nothing else on its line says so.
  private func outcome(of event: RunPicture.Event) -> Text {
    guard event.meaning?.consequences.isEmpty != false, event.runsHandler, event.kind != .start,
      event.isInterrupted != true, picture.facts.faultyNodes?.contains(event.node) != true
    else { return "" }
    let effects = picture.effects(ofHandler: event)
    if let reply = effects.first(where: { $0.kind == .reply })?.briefWords { return " → \(reply)" }
    let sent = effects.filter { $0.kind == .send }.compactMap(\.label).grouped(by: \.self).map { $0[0] }
    if !sent.isEmpty { return " → sends \(sent.joined(separator: ", "))" }
    let isIgnored = effects.isEmpty && event.isInspected == true && event.fieldChanges.isEmpty
    return isIgnored ? " → does nothing" : ""
  }

  private func changes(of event: RunPicture.Event, isDetailed: Bool) -> [StoryLine] {
    let ofSubject = picture.subjectChanges(of: event).filter { picture.noise?.contains($0) != true }
    var changes = isDetailed ? picture.rankedChanges(of: event) : ofSubject
    // In a ring or a clock, hashes and times are all the data that a request changes.
    if event.kind != .start, event.kind != .request || !picture.substantialChanges(of: event).isEmpty {
      changes.removeAll { picture.noise?.contains($0) == true }
    }
    guard !changes.isEmpty else { return [] }
    let room = columns - Self.indent.count
    let count = isDetailed && FieldSummary.text(of: ofSubject, columns: 2 * room).count > room ? 2 : 1
    let text = FieldSummary.text(of: changes, columns: count == 1 ? room : 2 * room - 12)
    return StoryLine.wrapped(
      Text(verbatim: Self.indent + text), columns: columns, indent: Self.indent + "  ", atMost: count, .grey)
  }

  /// The rest of a broadcast, and the other kinds of message. One receiver alone would look like an omission.
  private func otherEffects(than effect: RunPicture.Effect, in event: RunPicture.Event) -> Text {
    let receiver = effect.message.map { picture.messages[$0].to }
    let all = event.sends.compactMap(\.message).map { picture.messages[$0] }
    let others =
      all.filter { $0.label == effect.label && $0.to != receiver } + all.filter { $0.label != effect.label }
    return others.grouped(by: \.label).prefix(2).map { alike -> Text in
      let receivers = Set(alike.map(\.to)).sorted().map { "n\($0)" }.joined(separator: ", ")
      return alike[0].label == effect.label
        ? "; also to \(receivers)" : "; send \(alike[0].label) to \(receivers)"
    }.joined(by: "")
  }

  /// The effect that mentions a subject or was lost, or else the first that another node or a client can see.
  private func mainEffect(of event: RunPicture.Event) -> RunPicture.Effect? {
    let visible = event.effects.filter { [.send, .reply, .output].contains($0.kind) }
    let lost = visible.first {
      $0.message.map { picture.messages[$0].arrivals.isEmpty && picture.messages[$0].inFlight == 0 } ?? false
    }
    let toSuspect = visible.first {
      $0.message.map { picture.messages[$0].to == picture.facts.blamedNodes?.first } ?? false
    }
    let aboutSubject = visible.first { picture.mentionsSubject(picture.output(of: $0)) }
    return visible.first { $0.kind == .reply } ?? aboutSubject ?? toSuspect ?? lost ?? visible.first
  }
}
