import Checkers
import LabKit
import TerminalOutput

/// What a week knows about its protocol that helps to explain a run. Its `TraceDescriptions` may conform.
package protocol WeekExplainer: Sendable {
  /// The kinds of subject that `annotate` follows through the run, so that they are not looked for in the student's fields.
  var followedSubjects: Set<Subject.Kind> { get }
  /// Whether a running node always needs a timer.
  var needsTimer: Bool { get }
  /// Whether a restarted node gets its state back from its peers, so that the restart itself loses nothing.
  var rebuildsStateFromPeers: Bool { get }
  /// Whether the nodes' statuses help with a failure that names no data.
  var showsStatuses: Bool { get }
  /// The node that drives the others, such as the current leader.
  func leader(in states: NodeStates) -> Int?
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
  /// What the handler brought about: "votes for n3".
  package var consequences: [Text] = []
  /// Why it may be near the cause.
  package var clues: Set<Clue> = []

  /// Creates the meaning of an ordinary event.
  package init() {}
}

/// The explainer of a week that has none of its own.
struct PlainExplainer: WeekExplainer {
  let followedSubjects: Set<Subject.Kind> = []
  let needsTimer: Bool = false
  let rebuildsStateFromPeers: Bool = false
  let showsStatuses: Bool = false

  func leader(in states: NodeStates) -> Int? { nil }

  func annotate(_ picture: inout RunPicture, logs: [LogReport]) {}

  func summary(of node: Int, in states: NodeStates) -> [Text] {
    states.fields[node].compactMap { name in
      states[node]?.status[name].flatMap { $0 == "0" ? nil : Text(verbatim: "\(name) \($0)") }
    }
  }

  func table(of picture: RunPicture, after event: Int, columns: Int) -> [StoryLine] { [] }
}
