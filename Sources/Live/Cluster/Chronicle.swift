import Localization
import Platform
import Synchronization

/// What has happened in a live cluster: its events, and some of its messages.
public final class Chronicle: Sendable {
  public struct Event: Codable, Sendable {
    public enum Kind: String, Codable, Sendable { case process, network, status, trouble }

    public let number: Int
    /// Since the cluster was made.
    public let milliseconds: Double
    public let node: Int?
    public let kind: Kind
    public let text: Text
  }

  public struct Message: Codable, Sendable {
    public enum Fate: String, Codable, Sendable { case delivered, lost, cut, unheard }

    let number: Int
    let milliseconds: Double
    let from: Int
    let to: Int
    let kind: String
    let fate: Fate
    let delayMilliseconds: Double
  }

  private static let (mostEvents, mostMessages) = (500, 300)
  /// So much is kept of what a node printed last, in characters.
  private static let mostPrinted = 64 << 10
  /// So many messages are kept of each tenth of a second: a picture shows no more.
  private static let messagesATenth = 24

  private struct State: Sendable {
    var events: [Event] = []
    var messages: [Message] = []
    var (lastEvent, lastMessage) = (0, 0)
    /// The present second, its messages so far, and those of the second before.
    var (second, count, countBefore) = (0, 0, 0)
    var (tenth, keptOfTenth) = (0, 0)
    var printed: [Int: String] = [:]
  }

  /// When the cluster was made, by `Clock`.
  let startMicroseconds = Clock.uptimeMicroseconds
  private let state = Mutex(State())

  /// Since the cluster was made.
  var milliseconds: Double { milliseconds(at: Clock.uptimeMicroseconds) }

  private func milliseconds(at uptime: Int) -> Double { Double((uptime - startMicroseconds) / 100) / 10 }

  func note(_ kind: Event.Kind, _ text: Text, node: Int? = nil) {
    state.withLock { state in
      state.lastEvent += 1
      state.events.append(
        Event(number: state.lastEvent, milliseconds: milliseconds, node: node, kind: kind, text: text))
      if state.events.count > Self.mostEvents { state.events.removeFirst() }
    }
  }

  func note(_ kind: String, from: Int, to: Int, _ fate: Message.Fate, afterMicroseconds delay: Int = 0) {
    let now = Clock.uptimeMicroseconds
    let (second, tenth) = (now / 1_000_000, now / 100_000)
    state.withLock { state in
      state.lastMessage += 1
      if second != state.second {
        (state.countBefore, state.count) = (second == state.second + 1 ? state.count : 0, 0)
        state.second = second
      }
      state.count += 1
      if tenth != state.tenth { (state.tenth, state.keptOfTenth) = (tenth, 0) }
      guard state.keptOfTenth < Self.messagesATenth else { return }
      state.keptOfTenth += 1
      state.messages.append(
        Message(
          number: state.lastMessage, milliseconds: milliseconds(at: now), from: from, to: to, kind: kind,
          fate: fate, delayMilliseconds: Double(delay) / 1_000))
      if state.messages.count > Self.mostMessages { state.messages.removeFirst() }
    }
  }

  func notePrinted(_ text: String, by node: Int) {
    state.withLock {
      $0.printed[node] = String(($0.printed[node, default: ""] + text).suffix(Self.mostPrinted))
    }
  }

  func printed(by node: Int) -> String { state.withLock { $0.printed[node] ?? "" } }

  /// What has happened after that event and that message.
  func news(afterEvent event: Int, afterMessage message: Int) -> News {
    state.withLock { state in
      News(
        lastEvent: state.lastEvent, events: state.events.filter { $0.number > event },
        lastMessage: state.lastMessage, messagesASecond: max(state.count, state.countBefore),
        messages: state.messages.filter { $0.number > message })
    }
  }

  struct News: Sendable {
    let lastEvent: Int
    let events: [Event]
    let lastMessage: Int
    let messagesASecond: Int
    let messages: [Message]
  }
}
