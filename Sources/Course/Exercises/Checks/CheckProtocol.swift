@_spi(Checker) import LabKit

// What `lab` and the process of an exercise's checks exchange, in `WireCodec`'s encoding. `labchecks` is the other end.

/// Every question gets exactly one answer.
enum CheckQuestion: Encodable {
  /// The first question. The folder has the data files. Answered with `manifest`.
  case load(name: String, paths: [String], sources: [String], folder: String)
  /// Starts a run, and abandons a check of the previous one that is still waiting.
  case begin(scenario: String, nodes: Int, seed: Int, hasOutage: Bool, languageID: String)
  /// Answered with `send` or `done`.
  case turn(RunState, ProjectTurn)
  /// Runs the invariants. The operation of an output is 0.
  case observe(RunState, node: Int, operation: Int, body: [UInt8])
  /// Runs the invariants for a message that is sent. The body is empty unless the contract declares it.
  case sent(RunState, from: Int, to: Int, size: Int, followsPersist: Bool, body: [UInt8])
  /// The same for one that is received, by its index among those that were sent.
  case received(RunState, message: Int)
  /// The same for a node that starts after a crash.
  case restarted(RunState, node: Int)
  /// Starts a script, a goal or a budget. It answers with actions, and at last with `done`, `violation` or `handOver`.
  case check(RunState, index: Int)
  /// The action has been carried out. `numbers` are its result: the sizes of disks or messages, or the held messages.
  case resume(RunState, numbers: [Int])
  /// The value of the `quantity` that was asked for. It is answered in place of the question that was interrupted.
  case drawn(Int)
  /// Answered with `history`.
  case history
  /// A provided node's event, as the node protocol frames it. Answered with `result`.
  case event(node: Int, frame: [UInt8])
  /// A request, reply or output. Answered with `description`, or `done` if it is none of these.
  case describe(program: String, body: [UInt8], languageID: String)
  /// Answered with `locations`.
  case locations
  /// Answered with `global` if the runs so far have changed a global variable, or else with `done`.
  case state
  /// Answered with `files`.
  case files
}

/// What `lab` itself knows about a run.
struct RunState: Encodable {
  let nowMicroseconds: Int
  /// A bit per node that is up; the lowest is n1's.
  let upMask: UInt64
  let messageCount: Int
  /// How many records of the trace have been read. An event's handler is known by it.
  let recordCount: Int
}

enum CheckAnswer: Decodable {
  case done
  /// The author's mistake, with its file and line.
  case error(String)
  case manifest(json: [UInt8])
  /// The author's function needs this seed's value of a quantity before it can go on.
  case quantity(name: String, usual: Int, low: Int, high: Int)
  case violation(CheckFinding)
  /// A node has sent something that the contract does not allow.
  case malformed(node: Int, found: String?, expected: String)
  /// The nodes have produced so many messages, replies and outputs that the checks cannot examine them.
  case overloaded(events: Int)
  case action(CheckAction)
  case history([ProjectHistoryEntry?])
  case result([UInt8])
  case description(String, key: String?, mergesRetries: Bool)
  /// The script has ended early, and so many rounds continue from its situation.
  case handOver(nodes: [Int], rounds: Int)
  /// The file and line of each check, in the manifest's order.
  case locations(checks: [String], programs: [ProgramLocation])
  case global(name: String, location: String)
  /// The paths of the files that the public checks have opened or imported so far, and those of the private checks.
  case files(public: [String], private: [String])
}

/// The file and line at which a program is declared, and those of its check of the history.
struct ProgramLocation: Decodable {
  /// One per role.
  let names: [String]
  /// The ids of its scenarios.
  let scenarios: [String]
  let declaration: String
  let history: String?
}

/// What a check asks `lab` to do.
enum CheckAction: Decodable {
  case send(client: Int, node: Int, body: [UInt8])
  case awaitReply(milliseconds: Int, isRequired: Bool)
  case wait(milliseconds: Int)
  /// A wait that shrinking may shorten.
  case waitAnyLength(milliseconds: Int)
  /// Says how long the check will wait, so that a screen can show what repeats meanwhile.
  case expectWait(milliseconds: Int)
  case crash(node: Int)
  case restart(node: Int)
  /// Lasts for so many of the node's writes, or until the check ends. It replaces the node's previous one.
  case restartInWrites(node: Int, count: Int)
  case cut(from: [Int], to: [Int])
  case heal
  case pause(node: Int)
  case resume(node: Int)
  case setClock(node: Int, offsetMilliseconds: Int)
  case hold(from: [Int], to: [Int], isHeld: Bool)
  /// Waits until another message is held. Its result is the indices of all that are, one per copy.
  case awaitHeld(milliseconds: Int)
  case deliver(message: Int)
  case drop(message: Int)
  case duplicate(message: Int)
  case weighDisks
  /// Waits, and weighs the messages that are sent meanwhile.
  case weighMessages(milliseconds: Int)
}

/// The arguments of `run.violation`.
struct CheckFinding: Decodable {
  enum Event: Decodable {
    case operation(client: Int, microseconds: Int, replyMicroseconds: Int?)
    case output(node: Int, microseconds: Int)
    /// A message or a restart.
    case record(Int)
  }

  /// The check's index in the manifest.
  let check: Int
  let template: String
  let arguments: [String]
  let nodes: [Int]
  let subject: String?
  let events: [Event]
  /// The record whose handler breaks the rule.
  let blamedRecord: Int?
}
