import LabKit

/// The messages between brokers.
public enum LogMessage: NodeMessage {
  case forward(LogRequest, call: Int)
  case answer(LogReply, call: Int)
  /// Asks a topic's coordinator which of the records before an offset all groups have committed.
  case mayDrop(Partition, before: Int, origin: NodeID, call: Int)
  case drop(Partition, before: Int, origin: NodeID, call: Int)

  /// The label in traces.
  public var kind: String {
    switch self {
    case .forward: "forward"
    case .answer: "answer"
    case .mayDrop: "mayDrop"
    case .drop: "drop"
    }
  }
}
