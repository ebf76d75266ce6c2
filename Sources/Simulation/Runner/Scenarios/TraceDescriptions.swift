import Checkers

/// How a week's requests, replies, outputs and statuses are shown in traces, stories and diagrams.
///
/// Every requirement has a default that shows the value without interpreting it.
public protocol TraceDescriptions: Sendable {
  /// A client's request to `program`; nil if the bytes are not one.
  func request(_ body: [UInt8], in program: String) -> RequestDescription?
  /// A reply from `program`; nil if the bytes are not one.
  func reply(_ body: [UInt8], in program: String) -> Text?
  /// A node's output, for stories and diagrams; nil if the bytes are not one.
  func output(_ body: [UInt8]) -> Text?
  /// Whether an output appears in stories and diagrams. Those that do not must be a handler's last effects.
  func isShown(output body: [UInt8]) -> Bool
  /// A node's output as its Swift value, for listings of a trace; nil to leave it out.
  func outputValue(_ body: [UInt8]) -> String?
  /// The names of the fields of a node's status. Nodes are counted from 1.
  func fieldNames(of node: Int, in program: String) -> [String]
  /// The value of the status field at `position`.
  func fieldValue(_ value: Int64, at position: Int) -> String
  /// The role that a status claims; nil if the week's nodes have no roles.
  func role(in status: SIMD8<Int64>) -> NodeRole?
  /// Whether any step rule applies to one of the week's programs.
  func hasStepRules(for program: String) -> Bool
  /// The steps of a run that break one of the week's step rules.
  func brokenSteps(in run: RunSteps) -> [BrokenStep]
  /// These descriptions in the notation of the programming language with this id.
  func written(in languageID: String) -> any TraceDescriptions
}

extension TraceDescriptions {
  /// Describes no request.
  public func request(_ body: [UInt8], in program: String) -> RequestDescription? { nil }
  /// Describes no reply.
  public func reply(_ body: [UInt8], in program: String) -> Text? { nil }
  /// Describes no output.
  public func output(_ body: [UInt8]) -> Text? { nil }
  /// Shows every output.
  public func isShown(output body: [UInt8]) -> Bool { true }
  /// Lists no output's value.
  public func outputValue(_ body: [UInt8]) -> String? { nil }
  /// Numbers the fields.
  public func fieldNames(of node: Int, in program: String) -> [String] { (1...8).map { "field \($0)" } }
  /// Shows the number.
  public func fieldValue(_ value: Int64, at position: Int) -> String { "\(value)" }
  /// Finds no role.
  public func role(in status: SIMD8<Int64>) -> NodeRole? { nil }
  /// Has no step rules.
  public func hasStepRules(for program: String) -> Bool { false }
  /// Finds no step.
  public func brokenSteps(in run: RunSteps) -> [BrokenStep] { [] }
  /// Is the same in every language.
  public func written(in languageID: String) -> any TraceDescriptions { self }
}

/// The descriptions of a week that has none of its own.
public struct PlainDescriptions: TraceDescriptions {
  /// Creates the default descriptions.
  public init() {}
}

/// A client's request in words.
public struct RequestDescription: Sendable {
  /// What the client asks for.
  public let words: Text
  /// The data that the request is about.
  public let subjects: [Subject]
  /// Equal for the retries of one operation; nil if each request is an operation of its own.
  public let operation: [UInt64]?

  /// Whether it is an adversary's command, which makes its node a faulty one.
  public private(set) var isByAdversary: Bool = false

  /// Creates the description of what an adversary has a node do.
  public init(byAdversary words: Text) {
    self.init(words)
    isByAdversary = true
  }

  /// Creates a description.
  public init(_ words: Text, operation: [UInt64]? = nil, subjects: [Subject] = []) {
    self.subjects = subjects
    self.words = words
    self.operation = operation
  }
}

/// A node's role in a leader-based protocol.
public struct NodeRole: Sendable, Equatable {
  /// The roles that diagrams draw.
  public enum Kind: String, Codable, Sendable { case follower, candidate, leader }

  /// Which role it is.
  public let kind: Kind
  /// The term in which the node has it.
  public let term: Int

  /// Creates a role.
  public init(_ kind: Kind, term: Int) {
    self.kind = kind
    self.term = term
  }
}
