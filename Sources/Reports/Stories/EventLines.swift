/// One event in a story: a line for it, and indented lines for what its handler printed, changed and sent.
struct EventLines {
  let picture: RunPicture
  let columns: Int

  private static let indent: String = String(repeating: " ", count: 15)
  private static let maxPrints: Int = 2

  /// A time, right-aligned, as a story's lines begin.
  static func time(_ microseconds: Int) -> String {
    let text = "\(microseconds / 1_000).\(microseconds / 100 % 10) ms"
    return String(repeating: " ", count: max(0, 11 - text.count)) + text + "  "
  }

  /// The lines of an event. A detailed one also has its message in full, its changes and one of its effects.
  func lines(of event: RunPicture.Event, isViolation: Bool, isDetailed: Bool) -> [StoryLine] {
    let time = Self.time(event.timeMicroseconds)
    let effect = event.effects.first { $0.note != nil } ?? (isDetailed ? mainEffect(of: event) : nil)
    let place = effect?.place == nil ? event.place : nil
    let (colour, mark): (Screen.Colour?, String) = isViolation ? (.red, " ✘") : (nil, "")
    let fits = (time + event.story.localized + mark + "  " + (place ?? "")).displayColumns <= columns
    var lines: [StoryLine]
    if isDetailed, !fits, event.story != event.briefStory {
      lines = StoryLine.wrapped(
        time + event.story.localized + mark, columns: columns, indent: Self.indent, atMost: 3, colour)
      lines[lines.count - 1] = .row(lines[lines.count - 1].text, place, columns: columns, colour)
    } else {
      lines = [
        .row(time + event.story, place, columns: columns, colour, brief: time + event.briefStory, mark: mark)
      ]
    }
    lines += prints(of: event) + changes(of: event, isDetailed: isDetailed)
    if let effect {
      let others = otherReceivers(of: effect, in: event)
      lines.append(
        .row(
          Self.indent + effect.words + others, effect.place, columns: columns,
          brief: Self.indent + effect.briefWords + others))
      if let note = effect.note { lines.append(.row(Self.indent + "↑ " + note, nil, columns: columns, .red)) }
    }
    return lines + event.notes.map { .row(Self.indent + "! " + $0, nil, columns: columns, .red) }
  }

  /// The handler's last prints.
  func prints(of event: RunPicture.Event, atMost limit: Int = maxPrints) -> [StoryLine] {
    let prints = event.prints ?? []
    return prints.suffix(limit).enumerated().map { position, text in
      let omitted = position == 0 && prints.count > limit ? "(+\(prints.count - limit)) " : ""
      return .verbatim(Self.indent + "print: " + omitted + text, columns: columns, .green)
    }
  }

  private func changes(of event: RunPicture.Event, isDetailed: Bool) -> [StoryLine] {
    var changes = picture.subjectChanges(of: event)
    if changes.isEmpty, isDetailed {
      // The event's own line tells what the status shows.
      let status = Set(event.changes.map { "\($0.before) → \($0.after)" })
      changes = event.fieldChanges.filter { !status.contains("\($0.before ?? "") → \($0.after ?? "")") }
    }
    guard !changes.isEmpty else { return [] }
    let ordered =
      changes.filter { $0.before != nil && $0.after != nil }
      + changes.filter { $0.before == nil || $0.after == nil }
    return [
      .verbatim(Self.indent + ordered.prefix(8).map(\.text).joined(separator: "; "), columns: columns, .grey)
    ]
  }

  /// The rest of a broadcast, as ", n3, n4". Among faulty nodes, one receiver alone would look like a lie or an omission.
  private func otherReceivers(of effect: RunPicture.Effect, in event: RunPicture.Event) -> String {
    guard picture.facts.faultyNodes != nil, effect.words.last?.isNumber == true, let message = effect.message
    else { return "" }
    let own = picture.messages[message].to
    let receivers = event.effects.filter { $0.label == effect.label }.compactMap(\.message).map {
      picture.messages[$0].to
    }
    return Set(receivers).subtracting([own]).sorted().map { ", n\($0)" }.joined()
  }

  /// The effect that mentions a subject or was lost, or else the first that another node or a client can see.
  private func mainEffect(of event: RunPicture.Event) -> RunPicture.Effect? {
    let visible = event.effects.filter { [.send, .reply, .output].contains($0.kind) }
    let lost = visible.first {
      $0.message.map { picture.messages[$0].arrivals.isEmpty && picture.messages[$0].inFlight == 0 } ?? false
    }
    return visible.first { $0.kind == .reply } ?? visible.first { picture.mentionsSubject($0.words) } ?? lost
      ?? visible.first
  }
}
