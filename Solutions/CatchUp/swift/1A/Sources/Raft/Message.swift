import LabKit

/// The RPCs of Figure 2 of the paper, each as a request and a reply. You may rename, split or extend this
/// type. In stage 1D you add InstallSnapshot (Figure 13).
public enum Message: NodeMessage {
  /// RequestVote: a candidate asks for a vote (5.2).
  case voteRequest(term: Int, lastLogIndex: Int, lastLogTerm: Int)
  /// The reply to RequestVote. `isGranted` is the paper's `voteGranted`.
  case voteReply(term: Int, isGranted: Bool)
  /// AppendEntries: the leader replicates entries, or sends none as a heartbeat (5.2, 5.3).
  /// `previousIndex` and `previousTerm` are the paper's `prevLogIndex` and `prevLogTerm`.
  case appendRequest(
    term: Int, previousIndex: Int, previousTerm: Int, entries: [LogEntry], leaderCommit: Int)
  /// The reply to AppendEntries. On success, `matchIndex` is the last index that the request proved to match.
  case appendReply(term: Int, isSuccess: Bool, matchIndex: Int)

  /// The sender's term, which every message carries (5.1).
  var term: Int {
    switch self {
    case .voteRequest(let term, _, _), .voteReply(let term, _), .appendRequest(let term, _, _, _, _),
      .appendReply(let term, _, _):
      term
    }
  }

  public var kind: String {
    switch self {
    case .voteRequest: "voteRequest"
    case .voteReply: "voteReply"
    case .appendRequest: "append"
    case .appendReply: "appendReply"
    }
  }
}
