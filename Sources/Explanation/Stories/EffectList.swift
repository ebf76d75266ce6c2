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
    effects = picture.effects(ofHandler: event)
    main = Self.main(of: effects, in: picture)
  }

  var isEmpty: Bool { effects.isEmpty }
  /// The student's line behind the main effect.
  var place: String? { main?.place ?? event.place }
  var sentKinds: [String] {
    effects.filter { $0.kind == .send }.compactMap(\.label).grouped(by: \.self).map { $0[0] }
  }
  var reply: Text? { main.flatMap { $0.kind == .reply ? text(ofReply: $0) : nil } }

  /// - Parameter contents: All that a message carries, if it should replace the message's description.
  func text(contents: (RunPicture.Message, String) -> String?) -> Text {
    let groups = effects.grouped { "\($0.kind) \($0.label ?? "")" }
    var parts = groups.enumerated().filter { $0 < Self.maxParts || $1.contains { $0 == main } }.map {
      _, alike -> Text in
      let first = alike.first { $0 == main } ?? alike[0]
      guard first.kind != .send else { return text(ofSends: alike, first, contents: contents) }
      let text = first.kind == .reply ? text(ofReply: first) : first.words
      return alike.count > 1 && first.label == nil ? "\(text) (and \(alike.count - 1) more)" : text
    }
    if parts.count < groups.count { parts.append("…") }
    return parts.joined(by: "; ").mappingValues(FieldSummary.abbreviated)
  }

  private func text(
    ofSends sends: [RunPicture.Effect], _ first: RunPicture.Effect,
    contents: (RunPicture.Message, String) -> String?
  ) -> Text {
    guard let message = first.message.map({ picture.messages[$0] }) else { return first.words }
    func names(_ effects: [RunPicture.Effect]) -> String {
      Set(effects.compactMap(\.message).map { picture.messages[$0].to }).sorted().map { "n\($0)" }.joined(
        separator: ", ")
    }
    guard first == main else { return "send \(message.label) to \(names(sends))" }
    func isCopy(_ effect: RunPicture.Effect) -> Bool {
      effect.content == first.content
        && effect.message.flatMap { picture.messages[$0].contents } == message.contents
    }
    let (copies, different) = (sends.filter(isCopy), sends.filter { !isCopy($0) })
    let others = copies.filter { $0.message.map { picture.messages[$0].to } != message.to }
    var shown = first.content ?? message.label
    if let whole = contents(message, shown) {
      shown = "\(message.label) (\(whole))"
    }
    let isLost = message.arrivals.isEmpty && message.inFlight == 0
    let fate: Text = isLost ? ", lost" : message.fate == .duplicated ? ", duplicated" : ""
    var parts: [Text] = ["send \(shown) to n\(message.to)" + fate]
    if copies.count - others.count > 1 { parts[0] += " ×\(copies.count - others.count)" }
    if !others.isEmpty { parts.append("also to \(names(others))") }
    if !different.isEmpty { parts.append("send another \(message.label) to \(names(different))") }
    return parts.joined(by: "; ")
  }

  /// A reply to an earlier request says which one that is.
  private func text(ofReply reply: RunPicture.Effect) -> Text {
    guard let answer = reply.answer else { return reply.words }
    guard reply.operation != event.operation,
      let request = picture.events[..<event.id].last(where: { $0.operation == reply.operation })
    else { return "replies: \(answer)" }
    return "replies to client \(request.client ?? 0)'s request of \(request.milliseconds) ms: \(answer)"
  }

  /// The reply that the checker cites, or else the effect that mentions a subject, goes to the wrong node or was lost.
  private static func main(of effects: [RunPicture.Effect], in picture: RunPicture) -> RunPicture.Effect? {
    let visible = effects.filter { [.send, .reply, .output].contains($0.kind) }
    let cited = Set(
      picture.operations.filter(\.isConcerned).flatMap(\.requests).map { picture.events[$0].operation })
    func message(_ effect: RunPicture.Effect) -> RunPicture.Message? {
      effect.message.map { picture.messages[$0] }
    }
    let preferences: [(RunPicture.Effect) -> Bool] = [
      { $0.kind == .reply && cited.contains($0.operation) },
      { $0.kind == .reply },
      { picture.mentionsSubject(picture.output(of: $0)) },
      { picture.reusedIdentifiers?.values.contains($0.content ?? "") == true },
      { message($0).map { $0.to == picture.facts.blamedNodes?.first } == true },
      { message($0).map { $0.arrivals.isEmpty && $0.inFlight == 0 } == true },
      { $0.kind == .send },
    ]
    return preferences.lazy.compactMap { visible.first(where: $0) }.first ?? visible.first
  }
}
