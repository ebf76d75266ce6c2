import Checkers
import Diagnosis
import TerminalOutput

extension RaftDescriptions: WeekExplainer {
  var followedSubjects: Set<Subject.Kind> { [.entry] }

  var needsTimer: Bool { true }

  var rebuildsStateFromPeers: Bool { true }

  var showsStatuses: Bool { true }

  func leader(in states: NodeStates) -> Int? {
    func term(_ node: Int) -> Int { Int(states[node]?.status["term"] ?? "") ?? 0 }
    return (1...states.nodeCount).filter {
      states[$0]?.isUp == true && states[$0]?.status["role"] == "leader"
    }.max { term($0) < term($1) }
  }

  func annotate(_ picture: inout RunPicture, logs: [LogReport]) {
    picture.addRaftMeanings(logs: logs)
  }

  func summary(of node: Int, in states: NodeStates) -> [Text] {
    let status = states[node]?.status ?? [:]
    var parts = [Self.roleAndTerm(in: status)]
    let vote = status["vote"] ?? "none"
    parts.append(vote == "none" ? "no vote" : "voted for \(vote)")
    if let leader = status["leader"], leader != "none", leader != "n\(node)" {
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
