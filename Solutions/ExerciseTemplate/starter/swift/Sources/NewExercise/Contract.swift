import LabKit

// The requests and replies. Leave this file as it is.

enum ServerRequest: ProjectValue {
  /// Asks for a new id.
  case nextId
}

enum ServerReply: ProjectValue {
  case issued(id: Int)
}

/// The nodes that `lab` runs.
public func programs() -> [NodeProgram] { [NodeProgram(exercise: "server", Server.self)] }
