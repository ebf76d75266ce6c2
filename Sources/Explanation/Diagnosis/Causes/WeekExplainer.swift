import LabKit
import TerminalOutput

/// What a week knows about its protocol that helps to explain a run. Its `TraceDescriptions` may conform.
package protocol WeekExplainer: Sendable {
  /// Adds notes and a `meaning` to the events of a picture.
  func annotate(_ picture: inout RunPicture, logs: [LogReport])
  /// A node's status in a few phrases.
  func summary(of node: Int, in states: NodeStates) -> [Text]
  /// All nodes' logs after an event.
  func table(of picture: RunPicture, after event: Int, columns: Int) -> [StoryLine]
}

/// A change that a node reported of its log.
package struct LogReport {
  /// The node, counted from 1.
  package let node: Int
  /// The handler that made the change; nil if the picture leaves it out.
  package let event: Int?
  /// The index of the first entry that is replaced.
  package let first: Int
  /// The entries from there on.
  package let marks: [EntryMark]
}

/// What an event means in a week's protocol.
package struct EventMeaning: Sendable {
  /// How much an event changes the course of a run.
  package enum Weight: Sendable {
    case none, routine, turningPoint
    /// Data was discarded, which may matter although no later event depends on it.
    case loss
  }

  /// What the handler brought about: "votes for n3".
  package var consequences: [Text] = []
  /// Decides whether a diagram shows the event at first.
  package var weight: Weight = .none
  /// What it adds to the event's rank on a screen.
  package var points: Int = 0
  /// Whether the handler should replace the node's data with the sender's, as a snapshot does.
  package var replacesState: Bool = false

  /// Creates the meaning of an ordinary event.
  package init() {}
}

/// The explainer of a week that has none of its own.
struct PlainExplainer: WeekExplainer {
  func annotate(_ picture: inout RunPicture, logs: [LogReport]) {}

  func summary(of node: Int, in states: NodeStates) -> [Text] {
    states.fields[node].compactMap { name in
      states[node]?.status[name].flatMap { $0 == "0" ? nil : Text(verbatim: "\(name) \($0)") }
    }
  }

  func table(of picture: RunPicture, after event: Int, columns: Int) -> [StoryLine] { [] }
}
