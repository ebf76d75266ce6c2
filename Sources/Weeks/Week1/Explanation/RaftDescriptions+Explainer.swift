import Checkers
import Diagnosis
import TerminalOutput

extension RaftDescriptions: WeekExplainer {
  var followedSubjects: Set<Subject.Kind> { [.entry] }

  /// A node rebuilds its state from its log, and heartbeats are meant to postpone an election.
  var inapplicableClues: Set<Clue> { [.restartLoss, .postponedTimer] }

  var needsTimer: Bool { true }

  func notes(at end: RunEnd) -> [Note] { end.differenceAfterSnapshot.map { [$0] } ?? [] }

  func annotate(_ picture: inout RunPicture, logs: [LogReport]) {
    let truncations = picture.addRaftMeanings(logs: logs)
    picture.addPersistenceNotes(truncations: truncations)
  }

  func summary(of node: Int, in states: NodeStates) -> [Text] {
    let status = states[node]?.status ?? [:]
    var parts = [Self.roleAndTerm(in: status)]
    if status["role"] == "candidate" {
      let votes = (1...states.nodeCount).count {
        states[$0]?.status["term"] == status["term"] && states[$0]?.status["vote"] == "n\(node)"
      }
      // Spare nodes are not members at first.
      let members = (status["members"] ?? "").split(separator: " ").count { Int($0.dropFirst()) != nil }
      parts.append("\(votes) voted for it, \((members > 0 ? members : states.nodeCount) / 2 + 1) needed")
    } else if let leader = status["leader"], leader != "none", leader != "n\(node)" {
      parts.append("follows \(leader)")
    }
    if let last = status["last"] { parts.append("commit \(status["commit"] ?? "0") of \(last)") }
    return parts
  }

  func table(of picture: RunPicture, after event: Int, columns: Int) -> [StoryLine] {
    LogTable(picture: picture, columns: columns).lines(after: event)
  }

  static func roleAndTerm(in status: [String: String]) -> Text {
    "\(name(ofRole: status["role"])) of term \(status["term"] ?? "0")"
  }

  static func name(ofRole role: String?) -> Text {
    role == "leader" ? "leader" : role == "candidate" ? "candidate" : "follower"
  }
}
