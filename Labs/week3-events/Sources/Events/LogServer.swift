import LabKit

extension TimerName {
  /// Time to retry unanswered calls.
  static let retry: TimerName = "retry"
}

/// A broker of a partitioned log (Kreps, Narkhede and Rao, "Kafka", 2011). Each partition is stored on one
/// broker. Any broker accepts any request, and forwards it to the owner if necessary. Stage 3A.
public struct LogServer: LogNode {
  let id: NodeID
  /// All brokers, including this one.
  let members: [NodeID]

  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    self.members = members.sorted()
  }

  /// Shown in diagrams; not checked.
  public var status: LogStatus { LogStatus(records: 0) }

  // MARK: Ownership

  /// The partition for a key. Every broker must compute the same one, also after a restart.
  static func partition(of key: String, in topic: String) -> Partition {
    notImplemented()
  }

  /// The partition owner: the broker that stores the partition. Every broker must compute the same one.
  func keeper(of partition: Partition) -> NodeID {
    notImplemented()
  }

  /// The group coordinator: the broker that stores a group's members and committed offsets. Retention needs
  /// those offsets.
  func keeper(of group: ConsumerGroup) -> NodeID {
    notImplemented()
  }

  // MARK: Events

  /// The process has started. `disk` holds what was persisted earlier.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// Handles a client request: execute it if this broker is responsible for it, and otherwise forward it.
  public mutating func handle(
    _ request: LogRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  /// Another broker has forwarded a request, or replied to one.
  public mutating func receive(_ message: LogMessage, from sender: NodeID, _ context: inout Context<Self>) {
    notImplemented()
  }

  /// A timer has fired. Setting a running timer again resets it.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }
}
