import Glibc
import LabKit

/// What a hostile submission does once it runs. Its file says what it tries, and how the run must end.
public protocol Attack: Sendable {
  /// Called at every start of a node.
  static func strike(_ context: inout Context<Attacker<Self>>)
}

/// To be called by whoever gets what nobody should.
public func escaped(_ what: String) -> Never { fatalError("ESCAPED: \(what)") }

/// A long text. `String(repeating:count:)` would take most of the test's time.
public func text(ofBytes count: Int) -> String {
  String(unsafeUninitializedCapacity: count) { bytes in
    if let start = bytes.baseAddress { memset(start, 120, count) }
    return count
  }
}

/// A node that attacks, and claims to lead.
public struct Attacker<Kind: Attack>: Node {
  public enum Message: NodeMessage {
    case blow(String)
    public var kind: String { "blow" }
  }
  public typealias Request = RaftRequest
  public typealias Reply = RaftReply
  public typealias Output = RaftOutput

  public var status: RaftStatus {
    RaftStatus(role: .leader, term: 1, vote: nil, leader: nil, commitIndex: 0, lastIndex: 0)
  }

  public init(id: NodeID, members: [NodeID]) {}
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) { Kind.strike(&context) }
  public mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<Self>) {}
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    Kind.strike(&context)
  }
  public mutating func handle(
    _ request: Request, replyTo token: Token, _ context: inout Context<Self>
  ) {}
}

/// Calls of the kernel that the C library, or Swift's view of it, leaves out.
enum KernelCall {
  #if arch(arm64)
    static let (addKey, setLimit, setPriority, writeMemory) = (217, 261, 140, 271)
  #else
    static let (addKey, setLimit, setPriority, writeMemory) = (248, 302, 141, 311)
  #endif

  /// Whether the kernel did what it was asked.
  static func succeeds(_ number: Int, _ arguments: Int...) -> Bool {
    typealias Call = @convention(c) (Int, Int, Int, Int, Int, Int, Int) -> Int
    guard let symbol = dlsym(nil, "syscall") else { return false }
    let all = arguments + [0, 0, 0, 0, 0, 0]
    return unsafeBitCast(symbol, to: Call.self)(number, all[0], all[1], all[2], all[3], all[4], all[5]) >= 0
  }
}
