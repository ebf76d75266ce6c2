import LabKit

/// Forwards calls to services, and keeps one service's failure from affecting the others. Stage 4B.
///
/// The services are provided nodes. A call can pass through several of your proxies.
public struct Proxy: ProxyNode {
  public init(id: NodeID, members: [NodeID]) {}

  /// Shown in diagrams; never checked.
  public var status: ProxyStatus { ProxyStatus() }

  /// Called when the process starts. All state is kept in memory, so there is nothing to load.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}

  /// Handles a client's request.
  public mutating func handle(
    _ request: ProxyRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  /// Handles a call from another proxy, or a response to one of this proxy's attempts.
  public mutating func receive(
    _ message: CallMessage, from sender: NodeID, _ context: inout Context<Self>
  ) {
    notImplemented()
  }

  /// Called when a timer fires. Setting a running timer again reschedules it.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    notImplemented()
  }
}
