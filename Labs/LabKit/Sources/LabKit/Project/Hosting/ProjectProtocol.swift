// What `lab` and a project's program exchange, in `WireCodec`'s encoding. `lab read node-protocol` describes it.

/// A question to a project's program.
@_spi(Checker) public enum ProjectQuery: UInt8, Sendable {
  /// Answered with a `ProjectManifest`.
  case manifest = 1
  /// Takes a `ProjectTurn`. Answered with an optional `ProjectCall`.
  case nextRequest
  /// Answered with a `ProjectFailure` for each goal that does not hold.
  case goals
  /// Answered with an optional `ProjectHistoryEntry` per request.
  case history
  /// Takes a request's bytes. Answered with its JSON as a string.
  case json

  /// The first byte of the question's frame, and of the answer's.
  public static let frameTag: UInt8 = 12
}

/// What a project declares.
@_spi(Checker) public struct ProjectManifest: Codable, Sendable {
  /// An invariant or a goal.
  public struct Check: Codable, Sendable {
    /// The user's name for it.
    public let name: String
    /// False for an invariant.
    public let isGoal: Bool
  }

  /// The arguments of `AnyProject.scenario`, not yet validated.
  public struct Scenario: Codable, Sendable {
    /// The user's name for it.
    public let name: String
    /// The cluster sizes.
    public let nodes: [Int]
    /// The number of clients.
    public let clients: Int
    /// The names of the faults.
    public let faults: [String]
    /// The nodes that may fail; nil for all.
    public let victims: [Int]?
    /// The number of rounds.
    public let rounds: Int
    /// The longest wait in a round.
    public let intervalMilliseconds: Int
    /// The time to recover.
    public let recoveryMilliseconds: Int
    /// The number of seeds.
    public let seeds: Int
  }

  /// The name of the program that `lab test` runs.
  public static let program: String = "project"
  /// The name of the same program with requests and replies in JSON.
  public static let liveProgram: String = "project-json"
  /// The history model that is not an isolation level.
  public static let linearizable: String = "linearizable"

  /// In the order of their declarations.
  public internal(set) var checks: [Check] = []
  /// In the order of their declarations.
  public internal(set) var scenarios: [Scenario] = []
  /// What the history is checked against. More than one is an error.
  public internal(set) var historyModels: [String] = []
}

/// A client's chance to send a request.
@_spi(Checker) public struct ProjectTurn: Codable, WireValue {
  let scenario: String
  let client: Int
  let number: Int
  let node: Int
  let seed: Int
  let isFinal: Bool

  /// Creates a turn. `number` is unique in a run, and `node` is the default target.
  public init(scenario: String, client: Int, number: Int, node: Int, seed: Int, isFinal: Bool) {
    self.scenario = scenario
    self.client = client
    self.number = number
    self.node = node
    self.seed = seed
    self.isFinal = isFinal
  }

  /// Reads what `write(to:)` wrote.
  public init(from reader: inout WireReader) throws(WireError) {
    try self.init(
      scenario: reader.text(), client: reader.integer(), number: reader.integer(), node: reader.integer(),
      seed: reader.integer(),
      isFinal: reader.byte() != 0)
  }

  /// Writes the bytes that `Codable` would, but faster.
  public func write(to writer: inout WireWriter) {
    writer.text(scenario)
    for value in [client, number, node, seed] { writer.integer(value) }
    writer.byte(isFinal ? 1 : 0)
  }
}

/// The request that a workload chose.
@_spi(Checker) public struct ProjectCall: Codable, Sendable {
  /// Its target, not yet validated.
  public let node: Int
  /// The request.
  public let body: DescribedBody
}

/// A request or a reply as `lab` sees it, which does not know the project's types.
@_spi(Checker) public struct DescribedBody: Codable, WireValue {
  /// The value in the program's own encoding.
  public let bytes: [UInt8]
  /// The value as text. It is empty unless the run is recorded with its sources.
  public let text: String

  /// Creates a body.
  public init(bytes: [UInt8], text: String) {
    self.bytes = bytes
    self.text = text
  }

  /// Reads what `write(to:)` wrote.
  public init(from reader: inout WireReader) throws(WireError) {
    self.init(bytes: try reader.array(), text: try reader.text())
  }

  /// Writes the bytes and the text.
  public func write(to writer: inout WireWriter) {
    writer.raw(bytes)
    writer.text(text)
  }
}

/// The arguments of `ProjectCluster.violation`.
@_spi(Checker) public struct ProjectFinding: Codable, Sendable {
  /// Empty if the check only returned false.
  public var message: String = ""
  /// The nodes involved, counted from 1.
  public var nodes: [Int] = []
  /// The data that it is about.
  public var subject: String?
}

/// A check that does not hold. For an invariant, it is an output in the trace.
@_spi(Checker) public struct ProjectFailure: Codable, Sendable {
  /// Its index in the manifest.
  public let check: Int
  /// What it reported.
  public let finding: ProjectFinding
}

/// The code outside handlers that a program may be running when it traps or hangs.
@_spi(Checker) public enum ProjectActivity: UInt8, Sendable {
  case invariant = 1
  case goal, workload, history, setup
}
