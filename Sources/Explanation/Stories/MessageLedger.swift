import Checkers
import Diagnosis
import TerminalOutput

/// Where the messages of a run went, and why they were sent.
struct MessageLedger {
  let picture: RunPicture
  let columns: Int

  /// - Parameter limit: how many lines there may be.
  func lines(atMost limit: Int) -> [StoryLine] {
    if let traffic = picture.traffic, picture.eventsLeftOut > 0 || traffic.first?.bytes ?? 0 > 0 {
      return Array(totals(traffic).prefix(limit))
    }
    let messages = picture.messages
    guard !messages.isEmpty else {
      return [StoryLine("No message was sent until then.", .bold)]
        + row("handlers that ran", counts(picture.events.filter { $0.kind != .lost }.map(name)))
    }
    let kinds = counts(messages.map { Text(verbatim: $0.label) })
    let links = counts(messages.map { "n\($0.from) → n\($0.to)" })
    let reasons = counts(messages.map(reason))
    let again = resent
    var lines = [
      StoryLine(
        picture.facts.kind == .endless
          ? "The first \(messages.count) messages:"
          : "All \(messages.count) messages until then:", .bold)
    ]
    lines += row("by name", kinds)
    lines += row("by link", links)
    lines += row("sent on", reasons)
    if !again.isEmpty {
      let count = again.reduce(0) { $0 + $1.count }
      lines += row("\(count) resent before any reply, on", again)
    }
    return Array(lines.prefix(limit))
  }

  /// For a run whose messages are measured by size, or are not all in the picture.
  private func totals(_ traffic: [RunPicture.Traffic]) -> [StoryLine] {
    let (count, bytes) = (traffic.reduce(0) { $0 + $1.count }, traffic.reduce(0) { $0 &+ $1.bytes })
    let title: Text =
      bytes > 0 ? "The \(count) messages that were measured:" : "All \(count) messages until then:"
    return [StoryLine(title, .bold)]
      + traffic.prefix(4).map { total in
        let text: Text = "  \(total.count) × \(total.label)" + (bytes > 0 ? ", \(total.bytes) B" : "")
        return .row(text, total.source?.split(separator: "/").last.map(String.init), columns: columns)
      }
  }

  private func row(_ title: Text, _ counts: [(name: Text, count: Int)]) -> [StoryLine] {
    let shown = counts.prefix(4).map { "\($0.name.localized) ×\($0.count)" }.joined(separator: ", ")
    let end = counts.count > 4 ? ", …" : ""
    return StoryLine.wrapped(
      "  " + title + ": \(shown)\(end)", columns: columns, indent: "    ", atMost: 2)
  }

  private func counts(_ names: [Text]) -> [(name: Text, count: Int)] {
    names.grouped(by: \.self).map { ($0[0], $0.count) }.sorted { $0.count > $1.count }
  }

  /// What the handler that sent it was for.
  private func reason(of message: RunPicture.Message) -> Text {
    guard let sender = message.sentEvent else { return "before the first event shown" }
    return name(picture.events[sender])
  }

  private func name(_ event: RunPicture.Event) -> Text {
    switch event.kind {
    case .timer: return "timer \(event.label ?? "")"
    case .receive: return "\(event.label ?? "") received"
    case .request: return "client request"
    case .start: return "node start"
    default: return "other events"
    }
  }

  /// Messages that went out although the last one of that name to that node had not been answered by anything.
  private var resent: [(name: Text, count: Int)] {
    struct Link: Hashable {
      let from: Int
      let to: Int
      let label: String
    }
    var waiting: Set<Link> = []
    var reasons: [Text] = []
    for event in picture.events {
      if event.kind == .receive, let from = event.from {
        waiting = waiting.filter { $0.from != event.node || $0.to != from }
      }
      for effect in event.effects {
        guard let number = effect.message else { continue }
        let message = picture.messages[number]
        let link = Link(from: message.from, to: message.to, label: message.label)
        if !waiting.insert(link).inserted { reasons.append(reason(of: message)) }
      }
    }
    return counts(reasons)
  }
}
