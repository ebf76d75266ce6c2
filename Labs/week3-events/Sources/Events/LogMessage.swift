import LabKit

/// The messages between brokers. You may rename, split or extend this type.
public enum LogMessage: NodeMessage {
  /// A client request, forwarded to the broker that must execute it. The reply carries the same call id.
  case passOn(LogRequest, call: Int)
  case answer(LogReply, call: Int)

  public var kind: String {
    switch self {
    case .passOn: "passOn"
    case .answer: "answer"
    }
  }
}
