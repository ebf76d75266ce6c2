import Diagnosis
import TerminalOutput

/// One event in a story: a line for it, and indented lines for what its handler printed, changed and sent.
package struct EventLines {
  /// How much of an event is shown.
  enum Detail {
    /// Without the message's fields, if they do not fit one line, and with only the subject's changes.
    case brief
    /// Its message or request and its reply in full, and its main changes.
    case cited
    /// Also its changes and its effects.
    case usual
    /// The same, with room for more changes.
    case full
  }

  let picture: RunPicture
  let columns: Int

  private static let indent: String = String(repeating: " ", count: 15)
  private static let maxPrints: Int = 2
  private static let maxContentsLength: Int = 170
  private static let maxProvidedLength: Int = 100
  private static let maxLines: Int = 6

  /// A time, right-aligned, as a story's lines begin.
  package static func time(_ microseconds: Int) -> String {
    let text = "\(microseconds / 1_000).\(microseconds / 100 % 10) ms"
    return String(repeating: " ", count: max(0, 11 - text.count)) + text + "  "
  }

  func lines(of event: RunPicture.Event, _ detail: Detail, isFailing: Bool = false) -> [StoryLine] {
    let time = Self.time(event.timeMicroseconds)
    let isFailing = isFailing || event.id == picture.violation.failingEvent
    let mark = isFailing ? " ✘" : event.id == picture.violation.wrongStep ? " ◀" : ""
    let colour: Screen.Colour? = mark.isEmpty ? nil : .red
    let effects = EffectList(of: event, in: picture)
    let notes = (event.effects.compactMap(\.note).prefix(1) + event.notes).flatMap {
      wrapped("\(Self.indent)! \($0)", place: nil, .red)
    }
    guard detail != .brief else {
      let (end, room) = (outcome(of: event, effects), columns - (event.place?.displayColumns ?? 0) - 2)
      let whole: Text = "\(time)\(event.story.mappingValues(FieldSummary.abbreviated))\(end)\(mark)"
      let text: Text =
        whole.localized.displayColumns <= room ? whole : "\(time)\(event.briefStory)\(end)\(mark)"
      let ofSubject = picture.subjectChanges(of: event).filter { picture.noise?.contains($0) != true }
      return wrapped(text, place: text.localized.displayColumns <= room ? event.place : nil, colour)
        + prints(of: event) + self.lines(of: ofSubject, atMost: 1) + notes
    }
    let listsEffects = detail != .cited && !effects.isEmpty
    let end: Text = listsEffects || isFailing && event.isInspected != true ? "" : outcome(of: event, effects)
    var lines = wrapped(
      "\(time)\(story(of: event))\(end)\(mark)", place: listsEffects ? nil : event.place, colour)
    guard detail != .cited else { return lines + prints(of: event) + changes(of: event, atMost: 1) + notes }
    lines += prints(of: event) + changes(of: event, atMost: detail == .full ? 3 : 2)
    if listsEffects {
      lines += wrapped("\(Self.indent)\(effects.text(contents: contents))", place: effects.place, nil)
    }
    // This tells a value that was not persisted from one that was not loaded.
    if isFailing, event.boot ?? 1 > 1 { lines += disk(before: event) }
    // Only here can the disk differ from the fields.
    if event.isInterrupted == true {
      lines += self.lines(of: event.diskChanges, atMost: 2, title: "on the disk: ")
    }
    return lines + notes
  }

  /// What a restart finds on the disk, the subjects first and the elements of collections last.
  private func disk(before restart: RunPicture.Event) -> [StoryLine] {
    let disk = picture.contents(of: restart.node, after: restart.id).disk
    guard restart.isInspected == true else { return [] }
    guard !disk.isEmpty else { return [StoryLine(Text(verbatim: Self.indent) + "the disk is empty", .grey)] }
    func rank(_ path: String) -> Int { picture.mentionsSubject(path) ? 0 : path.contains("[") ? 2 : 1 }
    let paths = disk.keys.sorted { (rank($0), $0) < (rank($1), $1) }
    let text = FieldSummary.text(of: paths, in: disk, columns: 2 * (columns - Self.indent.count - 8))
    return wrapped(Text(verbatim: Self.indent) + "on the disk: " + Text(verbatim: text), place: nil, .grey)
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

  /// A text with its source line at the end. If both do not fit, the text gets another line.
  private func wrapped(_ text: Text, place: String?, _ colour: Screen.Colour?) -> [StoryLine] {
    let indent = Self.indent + "  "
    var lines = StoryLine.wrapped(text, columns: columns, indent: indent, atMost: Self.maxLines, colour)
    guard let place, let last = lines.last else { return lines }
    if last.text.displayColumns + place.displayColumns + 2 > columns { lines.append(StoryLine()) }
    let rest = lines[lines.count - 1].text
    let gap = String(repeating: " ", count: max(0, columns - rest.displayColumns - place.displayColumns))
    lines[lines.count - 1] = .verbatim(rest + gap + place, columns: columns, colour)
    return lines
  }

  /// The trace abbreviates a long message, so an inspected one is shown instead if it is short enough.
  private func story(of event: RunPicture.Event) -> Text {
    var event = event
    if event.kind == .receive, let message = event.message.map({ picture.messages[$0] }),
      let contents = contents(of: message, describedAs: event.content ?? "")
    {
      event.words = "n\(event.node) receives \(message.label + " (" + contents + ")") from n\(message.from)"
    }
    return event.story.mappingValues(FieldSummary.abbreviated)
  }

  /// What a message carries, if its description omits something. If that is too long, the fields that all messages share go.
  private func contents(of message: RunPicture.Message, describedAs description: String) -> String? {
    guard let contents = message.contents else { return nil }
    guard description.contains(where: { $0 == "×" || $0 == "…" }) else {
      // The course's own messages are described by their subject alone.
      let isProvided = picture.facts.isGiven(message.from) || picture.facts.isGiven(message.to)
      let whole = FieldSummary.abbreviated(message.payload ?? contents)
      guard isProvided, whole.count <= Self.maxProvidedLength else { return nil }
      let subject = String(description.dropFirst(message.label.count + 2).dropLast())
      guard picture.mentionsSubject(whole) || picture.reusedIdentifiers?.values.contains(description) == true
      else { return nil }
      let isCovered = subject.split(separator: ", ").allSatisfy(whole.contains)
      return isCovered ? whole : subject.contains(" ") ? nil : "\(subject): \(whole)"
    }
    let own = RunPicture.FieldChange.parts(of: "(\(contents))").filter { part in
      !picture.messages.allSatisfy { $0.contents?.contains(part) ?? true }
    }
    let candidates = [contents] + (own.isEmpty ? [] : ["…, " + own.joined(separator: ", ")])
    return candidates.map(FieldSummary.abbreviated).first { $0.count <= Self.maxContentsLength }
  }

  /// What a handler did in a few words, where nothing else on its line says so.
  private func outcome(of event: RunPicture.Event, _ effects: EffectList) -> Text {
    guard event.runsHandler, event.kind != .start, event.isInterrupted != true,
      picture.facts.faultyNodes?.contains(event.node) != true
    else { return "" }
    if let reply = effects.reply { return " → \(reply)" }
    guard event.meaning?.consequences.isEmpty != false else { return "" }
    if !effects.sentKinds.isEmpty { return " → sends \(effects.sentKinds.joined(separator: ", "))" }
    let isIgnored = effects.isEmpty && event.isInspected == true && event.fieldChanges.isEmpty
    return isIgnored ? " → does nothing" : ""
  }

  private func changes(of event: RunPicture.Event, atMost count: Int) -> [StoryLine] {
    var changes = picture.rankedChanges(of: event)
    // In a ring or a clock, hashes and times are all the data that a request changes.
    if event.kind != .start, event.kind != .request || !picture.substantialChanges(of: event).isEmpty {
      changes.removeAll { picture.noise?.contains($0) == true }
    }
    return lines(of: changes, atMost: count)
  }

  private func lines(of changes: [RunPicture.FieldChange], atMost count: Int, title: Text = "") -> [StoryLine]
  {
    guard !changes.isEmpty else { return [] }
    let text = FieldSummary.text(of: changes, columns: count * (columns - Self.indent.count - 8))
    return StoryLine.wrapped(
      Text(verbatim: Self.indent) + title + Text(verbatim: text), columns: columns,
      indent: Self.indent + "  ", atMost: Self.maxLines, .grey)
  }
}
