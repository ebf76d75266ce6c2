import Checkers
import LabKit

/// Messages that were ignored or never sent.
extension RunEnd {
  /// A message about the subject that the stuck node kept for later, and then removed without acting on it.
  var discardedMessage: Note? {
    guard isStuck, let subject = picture.subjects.first else { return nil }
    var kept: [String: RunPicture.Event] = [:]
    var latest: Note?
    for event in handlers where event.node == suspects.first {
      let acts = event.effects.contains { $0.kind == .reply || subject.occurs(in: picture.output(of: $0)) }
      if acts || event.kind == .start { kept = [:] }
      for change in event.fieldChanges {
        if change.after == nil, let receipt = kept.removeValue(forKey: change.path) {
          let text: Text = """
            n\(event.node) kept the \(receipt.label ?? "") of \(receipt.milliseconds) ms in \
            \(FieldPath(change.path).container), and removed it at \(event.milliseconds) ms without sending anything about it
            """
          latest = Note(.discardedMessage, text, events: [receipt.id, event.id])
        } else if change.before == nil, event.kind == .receive, event.effects.isEmpty,
          subject.occurs(in: change.after ?? "")
        {
          kept[change.path] = event
        }
      }
    }
    return latest
  }

  private static let maxTestedMessages: Int = 3

  /// The last message of each kind from or to a suspect, if it was sent long ago. Those about the subject come first.
  private var lastMessages: [(message: RunPicture.Message, name: String)] {
    let sends = handlers.flatMap { event in
      event.sends.compactMap { effect in
        effect.message.map { (event: event, effect: effect, message: picture.messages[$0]) }
      }
    }.filter { suspects.contains($0.message.from) || suspects.contains($0.message.to) }
    let last = sends.grouped { "\($0.message.from) \($0.message.to) \($0.message.label)" }.compactMap { all in
      let ofSubject = all.filter { picture.mentionsSubject(picture.output(of: $0.effect)) }
      return (ofSubject.last ?? all.last).map { (send: $0, isOfSubject: !ofSubject.isEmpty) }
    }.filter { last in
      let (label, from, to) = (last.send.message.label, last.send.message.from, last.send.message.to)
      return isLongAgo(last.send.event) && from != to
        && (last.isOfSubject || picture.facts.earlyStop?.repeats(message: label, from: from, to: to) != true)
    }
    return last.sorted {
      ($0.isOfSubject ? 1 : 0, $0.send.message.id) > ($1.isOfSubject ? 1 : 0, $1.send.message.id)
    }
    .map { send, isOfSubject in
      // The event's own line has all of a long message.
      let content = send.effect.content.flatMap { isOfSubject && $0.count <= 60 ? $0 : nil }
      return (send.message, FieldSummary.abbreviated(content ?? send.message.label))
    }
  }

  /// A message that was lost and never sent again, if delivering it after the faults prevents the failure.
  func lostMessage(testingWith experiments: Experiments) -> Note? {
    guard isStuck else { return nil }
    let lost = lastMessages.filter { message, _ in
      // A quorum is meant to do without some messages of a broadcast, unless a node gets stuck for the lack of one.
      let isBroadcast =
        message.sentEvent.map { picture.events[$0].sends.count { $0.label == message.label } > 1 } == true
      return message.arrivals.isEmpty && message.inFlight == 0
        && (picture.facts.kind == .progress || !isBroadcast)
    }
    let proven = lost.prefix(Self.maxTestedMessages).first { message, _ in
      let link = LinkMessage(from: message.from, to: message.to, number: message.number)
      // Any disturbance may happen to end a livelock, but hardly at two different times.
      return [0, Self.minSilenceMicroseconds].allSatisfy {
        experiments.prevents(
          .deliver(link, afterMicroseconds: max(calmMicroseconds, message.sentMicroseconds) + $0))
      }
    }
    guard let (message, name) = proven, let sender = message.sentEvent.map({ picture.events[$0] }) else {
      return nil
    }
    let (from, to, time) = (message.from, message.to, sender.milliseconds)
    let repeated = handlers.filter { event in
      event.id > sender.id && event.kind == .receive
        && (event.node, event.from, event.label) == (from, to, sender.label)
    }
    guard sender.from == to, !picture.facts.isGiven(to), let ignored = repeated.first,
      repeated.allSatisfy(\.sends.isEmpty)
    else {
      let text: Text = """
        \(name) from n\(from) to n\(to), sent at \(time) ms, was lost, and no later message made up for it. \
        The run passes if it arrives late.
        """
      return Note(.lostMessage, text, events: [sender.id]).tested
    }
    let text: Text = """
      n\(to) sends \(sender.label ?? "") again, but n\(from) answered it only at \(time) ms, and that \(message.label) was \
      lost. The run passes if it arrives late.
      """
    return Note(.lostMessage, text, events: [ignored.id, sender.id], wrongStep: ignored.id).tested
  }
}
