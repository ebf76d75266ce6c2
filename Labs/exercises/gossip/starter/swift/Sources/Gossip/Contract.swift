import LabKit

// The requests, replies and outputs. Leave this file as it is.

enum BroadcastRequest: ProjectValue {
  /// Gets a value to every node. No two requests have the same value.
  case broadcast(value: Int)
}

enum BroadcastReply: ProjectValue {
  case accepted
}

enum BroadcastOutput: ProjectValue {
  /// This node has learned a value.
  case delivered(value: Int)
}

enum CounterRequest: ProjectValue {
  /// Changes the counter. The amount may be negative.
  case add(amount: Int)
  /// Asks for the counter's value, as far as this node knows it.
  case read
}

enum CounterReply: ProjectValue {
  /// The reply to `add`.
  case accepted
  /// The reply to `read`.
  case total(value: Int)
}

/// The nodes that `lab` runs.
public func programs() -> [NodeProgram] {
  [NodeProgram(exercise: "broadcast", Broadcaster.self), NodeProgram(exercise: "counter", Counter.self)]
}
