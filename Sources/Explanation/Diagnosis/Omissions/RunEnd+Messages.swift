import Checkers
import TerminalOutput

/// Messages that were ignored or never sent. What is usual is learned from the other handlers of the same run.
extension RunEnd {
  /// A message that did not get the answer which its kind usually gets.
  var unusualHandlers: [Finding] {
    guard isStuck else { return [] }
    let received = handlers.filter { $0.kind == .receive && $0.isInterrupted != true }
    let findings = received.grouped(by: \.label).compactMap { alike -> Finding? in
      // Ignoring a duplicate is normal.
      let distinct = alike.grouped(by: picture.input)
      let sent = distinct.flatMap { Set($0.flatMap(\.sends).compactMap(\.label)).sorted() }.grouped(
        by: \.self)
      guard let usual = sent.max(by: { $0.count < $1.count }), 5 * usual.count >= distinct.count else {
        return nil
      }
      let lastAnswers = Dictionary(
        alike.filter { !$0.sends.isEmpty }.map { ($0.node, $0.id) }, uniquingKeysWith: max)
      let ignored = distinct.filter { copies in
        // A node's own copy of its broadcast often needs no answer.
        guard suspects.contains(copies[0].node), copies[0].from != copies[0].node,
          copies.allSatisfy(\.sends.isEmpty)
        else { return false }
        // A node that answered a later one has recovered.
        return picture.mentionsSubject(picture.input(of: copies[0]))
          || copies[0].id > lastAnswers[copies[0].node] ?? -1
      }
      func relevance(_ copies: [RunPicture.Event]) -> Int {
        picture.subjects.count { $0.occurs(in: picture.input(of: copies[0])) } * 10
          + (copies[0].node == suspects.first ? 10 : 0) + (copies.count > 2 ? 15 : 0)
      }
      guard let copies = ignored.reversed().max(by: { relevance($0) < relevance($1) }) else { return nil }
      let event = copies[0]
      let text: Text = """
        n\(event.node) received \(event.label ?? "") at \(event.milliseconds) ms and sent nothing; in \
        \(usual.count) of \(distinct.count) cases that handler sends \(usual[0])
        """
      return Finding(
        text: text, weight: min(80, 5 + 45 * usual.count / distinct.count + relevance(copies)),
        events: [event.id])
    }
    return findings.max { $0.weight < $1.weight }.map { [$0] } ?? []
  }

  /// A kind of message about the subject that reaches the stuck node, and that no node ever acts on.
  var passiveHandlers: [Finding] {
    guard isStuck else { return [] }
    let received = handlers.filter { $0.kind == .receive && $0.isInterrupted != true }
    let findings = received.grouped(by: \.label).compactMap { alike -> Finding? in
      guard alike.count > 2, alike.allSatisfy({ $0.isInspected == true && $0.effects.isEmpty }),
        let last = alike.last(where: {
          suspects.contains($0.node) && picture.mentionsSubject(picture.input(of: $0))
        })
      else { return nil }
      let changes = alike.flatMap(picture.substantialChanges)
      // An acknowledgement rightly does no more than remove what waited for it.
      guard changes.allSatisfy({ $0.after != nil }) else { return nil }
      let changed = Set(changes.map { FieldPath($0.path).container }).sorted().joined(separator: ", ")
      let text: Text =
        changed.isEmpty
        ? "The handler of \(last.label ?? "") ran \(alike.count) times and never did anything"
        : "The handler of \(last.label ?? "") ran \(alike.count) times and never had an effect: it only changed \(changed)"
      return Finding(text: text, weight: 50 + min(25, alike.count), events: [last.id])
    }
    return findings.max { $0.weight < $1.weight }.map { [$0] } ?? []
  }

  /// A message about the subject that the stuck node kept for later, and then removed without acting on it.
  var discardedMessages: [Finding] {
    guard isStuck, let subject = picture.subjects.first else { return [] }
    var kept: [String: RunPicture.Event] = [:]
    var latest: [Finding] = []
    for event in handlers where event.node == suspects.first {
      let acts = event.effects.contains { $0.kind == .reply || subject.occurs(in: picture.output(of: $0)) }
      if acts || event.kind == .start { kept = [:] }
      for change in event.fieldChanges {
        if change.after == nil, let receipt = kept.removeValue(forKey: change.path) {
          let text: Text = """
            n\(event.node) kept the \(receipt.label ?? "") of \(receipt.milliseconds) ms in \
            \(FieldPath(change.path).container), and removed it at \(event.milliseconds) ms without sending anything about it
            """
          latest = [Finding(text: text, weight: 84, events: [receipt.id, event.id])]
        } else if change.before == nil, event.kind == .receive, event.effects.isEmpty,
          subject.occurs(in: change.after ?? "")
        {
          kept[change.path] = event
        }
      }
    }
    return latest
  }

  /// The last message of a kind from or to the stuck node, if it was lost or if that kind used to be frequent.
  var stoppedMessages: [Finding] {
    guard isStuck else { return [] }
    let sends = handlers.flatMap { event in
      event.sends.compactMap { effect in
        effect.message.map {
          (
            event: event.id, message: picture.messages[$0],
            isAboutSubject: picture.mentionsSubject(picture.output(of: effect))
          )
        }
      }
    }.filter { suspects.contains($0.message.from) || suspects.contains($0.message.to) }
    let kinds = sends.grouped { "\($0.message.from) \($0.message.to) \($0.message.label)" }
    let findings = kinds.compactMap { all -> Finding? in
      let kind = all.contains(where: \.isAboutSubject) ? all.filter(\.isAboutSubject) : all
      guard let (id, message, isAboutSubject) = kind.last, isLongAgo(picture.events[id]),
        message.from != message.to, states[message.from]?.isUp == true
      else { return nil }
      let event = picture.events[id]
      let effect = event.effects.first { $0.message == message.id }
      let name = FieldSummary.abbreviated((isAboutSubject ? effect?.content : nil) ?? message.label).cut(
        toColumns: 60)
      let extra = (isAboutSubject ? 20 : 0) + ([message.from, message.to].contains(suspects[0]) ? 10 : 0)
      if message.arrivals.isEmpty, message.inFlight == 0 {
        return Finding(
          text:
            "\(name) from n\(message.from) to n\(message.to), sent at \(event.milliseconds) ms, was lost and never sent again",
          weight: 45 + extra, events: [id])
      }
      guard kind.count > 3, picture.facts.kind == .progress || isAboutSubject else { return nil }
      return Finding(
        text:
          "n\(message.from) last sent \(name) to n\(message.to) at \(event.milliseconds) ms, and never again",
        weight: 25 + min(15, kind.count) + extra, events: [id])
    }
    return findings.max { ($0.weight, $0.events[0]) < ($1.weight, $1.events[0]) }.map { [$0] } ?? []
  }

  /// Nodes that were asked about a key and lack a value, which its holders have not visibly sent to them.
  var missingTransfers: [Finding] {
    guard picture.roles.isEmpty, let key = picture.subjects.first(where: { $0.kind == .key }) else {
      return []
    }
    let asked = nodes.filter { node in
      handlers.contains { $0.node == node && key.occurs(in: picture.input(of: $0)) }
    }
    for value in picture.subjects where value.kind == .value {
      let holders = nodes.filter { node in
        (fields[node] ?? [:]).contains { key.isKey(of: $0) && value.occurs(in: $1) }
      }
      let lacking = asked.filter { node in
        !holders.contains(node)
          && !handlers.contains { event in
            event.node == node
              && (value.occurs(in: picture.input(of: event))
                || event.fieldChanges.contains { value.occurs(in: $0.after ?? "") })
          }
      }
      guard !holders.isEmpty, !lacking.isEmpty else { continue }
      let text: Text =
        "\(value.name) is stored on \(names(holders)), but no message that shows it has reached \(names(lacking))"
      return [Finding(text: text, weight: 68)]
    }
    return []
  }

  /// The only kind of message that a peer still sends to a stuck node, although it hears from that node.
  func remainingTraffic(from peer: Int, to stuck: Int) -> [Finding] {
    let sent = picture.messages.filter { $0.from == peer && $0.to == stuck }
    guard let last = sent.last, let other = sent.lastIndex(where: { $0.label != last.label }),
      sent.count - other > 10,
      let answer = handlers.last(where: { $0.node == peer && $0.from == stuck }), !isLongAgo(answer)
    else { return [] }
    let text: Text = """
      Since \(sent[other].label) at \(sent[other].sentMicroseconds / 1_000) ms, n\(peer) has sent n\(stuck) only \
      \(last.label), although it still receives \(answer.label ?? "")
      """
    return [Finding(text: text, weight: 74, events: [answer.id])]
  }
}

extension RunPicture.Event {
  package var sends: [RunPicture.Effect] { effects.filter { $0.kind == .send } }
}
