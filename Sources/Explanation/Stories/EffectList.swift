import Diagnosis
import TerminalOutput

/// All that a handler did, in order: the effect that matters most in full, and the others by their names.
struct EffectList {
  private let picture: RunPicture
  private let event: RunPicture.Event
  private let effects: [RunPicture.Effect]
  private let main: RunPicture.Effect?

  private static let maxParts: Int = 6

  init(of event: RunPicture.Event, in picture: RunPicture) {
    self.picture = picture
    self.event = event
    let effects = picture.effects(ofHandler: event)
    self.effects = effects
    let broken = event.id == picture.violation.wrongStep ? picture.violation.brokenStep?.effect : nil
    let isCited =
      picture.violation.cited?.contains(event.id) == true && event.meaning?.consequences.isEmpty != false
    main =
      broken.flatMap { effects.dropFirst($0).first } ?? Self.main(of: effects, in: picture, isCited: isCited)
  }

  var isEmpty: Bool { effects.isEmpty }
  /// The student's line behind the main effect.
  var place: String? { main?.place ?? event.place }
  /// The same with its module, such as "Raft/Raft.swift:31".
  var source: String? { main.flatMap { $0.place == nil ? nil : $0.origin ?? $0.callers?.first ?? $0.source } }
  var outputs: [Text] { effects.filter { $0.kind == .output }.map(\.words) }
  var reply: Text? { main.flatMap { $0.kind == .reply ? text(ofReply: $0) : nil } }

  /// The kinds of message that were sent, and what the network did to them; nil if there is none.
  func sends(onlyWithFaults: Bool) -> Text? {
    let kinds = messages(of: effects).grouped(by: \.label).compactMap { alike -> Text? in
      let faults = Self.faults(of: alike)
      return onlyWithFaults && faults == nil ? nil : Text(verbatim: alike[0].label) + (faults ?? "")
    }
    return kinds.isEmpty ? nil : "sends \(kinds.joined(by: ", "))"
  }

  private func messages(of effects: [RunPicture.Effect]) -> [RunPicture.Message] {
    effects.compactMap(\.message).map { picture.messages[$0] }
  }

  private static func names(_ messages: [RunPicture.Message]) -> String {
    Set(messages.map(\.to)).sorted().map { "n\($0)" }.joined(separator: ", ")
  }

  /// Which of some messages were lost or duplicated; nil if none was.
  private static func faults(of messages: [RunPicture.Message]) -> Text? {
    let lost = messages.filter(\.isLost)
    let duplicated = messages.filter { $0.fate == .duplicated && !$0.isLost }
    var parts: [Text] = []
    if !lost.isEmpty { parts.append(lost.count == messages.count ? "lost" : "lost to \(names(lost))") }
    if !duplicated.isEmpty {
      parts.append(duplicated.count == messages.count ? "duplicated" : "duplicated to \(names(duplicated))")
    }
    return parts.isEmpty ? nil : " (" + parts.joined(by: ", ") + ")"
  }

  /// - Parameter columns: The room. Effects other than the main one are left out from the end until the text fits.
  func text(columns: Int) -> Text {
    // Equal effects share a part, but never across a persist, because that order matters.
    var persistCount = 0
    var groups: [[RunPicture.Effect]?] = effects.grouped { effect in
      if effect.kind == .persist { persistCount += 1 }
      return "\(effect.kind) \(effect.label ?? "") \(persistCount)"
    }
    func text(messageColumns: Int) -> Text {
      var parts: [Text] = []
      for (index, group) in groups.enumerated() where group != nil || index == 0 || groups[index - 1] != nil {
        parts.append(group.map { self.text(of: $0, messageColumns: messageColumns) } ?? "…")
      }
      return parts.joined(by: "; ").mappingValues(FieldSummary.abbreviated)
    }
    var room: Int { columns - text(messageColumns: 0).localized.displayColumns }
    let others = groups.indices.filter { index in
      let group = groups[index] ?? []
      return !group.contains { $0 == main } && Self.faults(of: messages(of: group)) == nil
    }
    for index in others.dropFirst(Self.maxParts) { groups[index] = nil }
    // Timers rarely matter for safety, so they make room for the message.
    let wanted = main?.message.flatMap { picture.messages[$0].contents?.displayColumns } ?? 0
    for index in others where picture.facts.kind == .safety && main != nil && room <= wanted {
      if [.setTimer, .cancelTimer].contains(groups[index]?[0].kind) { groups[index] = nil }
    }
    for index in others.prefix(Self.maxParts).reversed() where room < 0 && groups.compactMap(\.self).count > 1
    { groups[index] = nil }
    return text(messageColumns: room)
  }

  private func text(of alike: [RunPicture.Effect], messageColumns: Int) -> Text {
    let first = alike.first { $0 == main } ?? alike[0]
    guard let message = first.message.map({ picture.messages[$0] }) else {
      let text = first.kind == .reply ? text(ofReply: first) : first.words
      return alike.count > 1 && first.label == nil ? "\(text) (and \(alike.count - 1) more)" : text
    }
    let all = messages(of: alike)
    guard first == main else {
      return "send \(message.label) to \(Self.names(all))" + (Self.faults(of: all) ?? "")
    }
    let copies = all.filter { $0.id == message.id || $0.value != nil && $0.value == message.value }
    let shown = picture.text(of: message, describedAs: first.content, columns: messageColumns)
    let text: Text = "send \(shown) to \(Self.names(copies))" + (Self.faults(of: copies) ?? "")
    let rest = all.filter { !copies.contains($0) }
    guard !rest.isEmpty else { return text }
    return "\(text), and \(rest.count) more to \(Self.names(rest))" + (Self.faults(of: rest) ?? "")
  }

  /// A reply to an earlier request says which one that is.
  private func text(ofReply reply: RunPicture.Effect) -> Text {
    guard let answer = reply.answer else { return reply.words }
    guard reply.operation != event.operation,
      let request = picture.events[..<event.id].last(where: { $0.operation == reply.operation })
    else { return "replies: \(answer)" }
    return "replies to client \(request.client ?? 0)'s request of \(request.milliseconds) ms: \(answer)"
  }

  /// The reply or output that the checker cites, or else the effect that mentions a subject, goes to the wrong node or was lost.
  private static func main(of effects: [RunPicture.Effect], in picture: RunPicture, isCited: Bool)
    -> RunPicture.Effect?
  {
    let visible = effects.filter { [.send, .reply, .output].contains($0.kind) }
    let cited = Set(
      picture.operations.filter(\.isConcerned).flatMap(\.requests).map { picture.events[$0].operation })
    func message(_ effect: RunPicture.Effect) -> RunPicture.Message? {
      effect.message.map { picture.messages[$0] }
    }
    let preferences: [(RunPicture.Effect) -> Bool] = [
      { $0.kind == .reply && cited.contains($0.operation) },
      { $0.kind == .reply },
      { $0.kind == .output && isCited },
      { picture.mentionsSubject($0) },
      { message($0).map { $0.to == picture.facts.blamedNodes?.first } == true },
      { message($0)?.isLost == true },
      { $0.kind == .send },
    ]
    return preferences.lazy.compactMap { visible.first(where: $0) }.first ?? visible.first
  }
}
