import LabKit

/// The messages between nodes. A pre-vote and its grant carry the term of the election that would follow.
public enum Message: NodeMessage {
  case preVote(term: Int, lastIndex: Int, lastTerm: Int)
  case preVoteReply(term: Int, isGranted: Bool)
  case vote(term: Int, lastIndex: Int, lastTerm: Int, isTransfer: Bool)
  case voteReply(term: Int, isGranted: Bool)
  case append(term: Int, previousIndex: Int, previousTerm: Int, entries: [LogEntry], commit: Int)
  case appendReply(term: Int, index: Int)
  case appendRejection(term: Int, index: Int, hintIndex: Int, hintTerm: Int)
  case heartbeat(term: Int, commit: Int, round: Int)
  case heartbeatReply(term: Int, round: Int)
  case snapshot(term: Int, snapshot: Snapshot)
  case timeoutNow(term: Int)

  var term: Int {
    switch self {
    case .preVote(let term, _, _), .preVoteReply(let term, _), .vote(let term, _, _, _),
      .voteReply(let term, _), .append(let term, _, _, _, _), .appendReply(let term, _),
      .appendRejection(let term, _, _, _), .heartbeat(let term, _, _), .heartbeatReply(let term, _),
      .snapshot(let term, _), .timeoutNow(let term):
      term
    }
  }

  var isFromLeader: Bool {
    switch self {
    case .append, .heartbeat, .snapshot, .timeoutNow: true
    default: false
    }
  }

  /// The message's name in traces.
  public var kind: String {
    switch self {
    case .preVote: "preVote"
    case .preVoteReply: "preVoteReply"
    case .vote: "vote"
    case .voteReply: "voteReply"
    case .append: "append"
    case .appendReply: "appendReply"
    case .appendRejection: "appendRejection"
    case .heartbeat: "heartbeat"
    case .heartbeatReply: "heartbeatReply"
    case .snapshot: "snapshot"
    case .timeoutNow: "timeoutNow"
    }
  }
}
