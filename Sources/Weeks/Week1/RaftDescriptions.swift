import Checkers
import LabKit
import Runner

/// How week 1's requests, replies, outputs and statuses are shown.
struct RaftDescriptions: TraceDescriptions {
  private static let keyValueProgram = "key-value"

  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    guard program == Self.keyValueProgram else {
      return (try? RaftRequest(wireBytes: body)).map { RequestDescription($0.words, subjects: $0.subjects) }
    }
    return (try? KeyValueRequest(wireBytes: body)).map {
      RequestDescription(
        $0.operation.words, operation: [$0.session, UInt64(truncatingIfNeeded: $0.sequence)],
        subjects: [Subject(.request, $0.command), Subject(.key, $0.operation.input.key)])
    }
  }

  func reply(_ body: [UInt8], in program: String) -> Text? {
    if program == Self.keyValueProgram { return (try? KeyValueReply(wireBytes: body))?.words }
    return switch try? RaftReply(wireBytes: body) {
    case .accepted(let index, let term): "accepted at index \(index) in term \(term)"
    case .notLeader(let hint): hint.map { "not leader, try n\($0.number)" } ?? "not leader"
    case .refused: "refused"
    case nil: nil
    }
  }

  func output(_ body: [UInt8]) -> Text? { (try? RaftOutput(wireBytes: body))?.words }

  func outputValue(_ body: [UInt8]) -> String? { (try? RaftOutput(wireBytes: body)).map { "\($0)" } }

  func fieldNames(of node: Int, in program: String) -> [String] { RaftStatus.fieldNames }

  func fieldValue(_ value: Int64, at position: Int) -> String {
    switch RaftStatus.Field(rawValue: position) {
    case .role: RaftStatus.Role(rawValue: Int(value)).map { "\($0)" } ?? "\(value)"
    case .vote, .leader: value == 0 ? "none" : "n\(value)"
    case .members:
      value == 0
        ? "not shown" : (0..<64).filter { value & (1 << $0) != 0 }.map { "n\($0 + 1)" }.joined(separator: " ")
    default: "\(value)"
    }
  }

  func role(in status: SIMD8<Int64>) -> NodeRole? {
    switch RaftStatus.Role(rawValue: Int(status[0])) {
    case .follower: NodeRole(.follower, term: Int(status[1]))
    case .candidate: NodeRole(.candidate, term: Int(status[1]))
    case .leader: NodeRole(.leader, term: Int(status[1]))
    case nil: nil
    }
  }
}

extension RaftOutput {
  fileprivate var words: Text {
    switch self {
    case .applied(let index, let term, let command):
      let name: Text = command.map { Text(verbatim: ShownLog.name(of: $0.id)) } ?? "no command"
      return "entry \(index) of term \(term) applied: \(name)"
    case .restored(let index, let snapshot):
      return "snapshot up to \(index) restored, \(snapshot.count) bytes"
    }
  }
}

extension AdminRequest {
  /// The node that the request is about.
  var subjects: [Subject] {
    switch self {
    case .add(let node), .remove(let node), .transfer(let node): [Subject(.member, node)]
    }
  }
}

extension RaftRequest {
  fileprivate var subjects: [Subject] {
    switch self {
    case .propose(let command): [Subject(.request, command)]
    case .administer(let request): request.subjects
    }
  }

  fileprivate var words: Text {
    switch self {
    case .propose(let command): "propose \(ShownLog.name(of: command.id))"
    case .administer(.add(let node)): "add n\(node.number)"
    case .administer(.remove(let node)): "remove n\(node.number)"
    case .administer(.transfer(let node)): "transfer leadership to n\(node.number)"
    }
  }
}

extension KeyValueReply {
  var words: Text {
    switch self {
    case .value(let value): KeyValueModel().describe(state: value)
    case .done: "done"
    case .swapped(let swapped): swapped ? "swapped" : "not swapped"
    case .notLeader(let hint): hint.map { "not leader, try n\($0.number)" } ?? "not leader"
    case .unknown: "outcome unknown"
    case .stale: "stale"
    }
  }
}

extension KeyValueOperation {
  fileprivate var words: Text {
    switch self {
    case .get(let key): "get \(key)"
    case .put(let key, let value): "put \(key) = \"\(value)\""
    case .append(let key, let suffix): "append to \(key): \"\(suffix)\""
    case .delete(let key): "delete \(key)"
    case .compareAndSet(let key, let expected, let new):
      "compare and set \(key): \(KeyValueModel().describe(state: expected)) → \"\(new)\""
    }
  }
}
