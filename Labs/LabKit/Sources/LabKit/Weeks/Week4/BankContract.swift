/// The contract of stage 4D: a bank whose accounts are spread over nodes that fall and come back (Bernstein, Hadzilacos and
/// Goodman, "Concurrency Control and Recovery in Database Systems", 1987, chapters 3 and 7).

/// An account: `a1` to `a10`.
public struct AccountID: WireValue, Comparable, Codable, CustomStringConvertible {
  public let number: Int

  public init(_ number: Int) { self.number = number }

  public static let all = (1...BankBounds.accounts).map { AccountID($0) }

  /// The node that keeps the account, the only one: there are no replicas.
  public var home: NodeID { NodeID((number - 1) % BankBounds.nodes + 1) }

  public static func < (left: AccountID, right: AccountID) -> Bool { left.number < right.number }

  public var description: String { "a\(number)" }
}

/// A step of a transaction on notes. Each account has a list of them, empty at first.
public enum NoteStep: Hashable, Codable, Sendable, CustomStringConvertible {
  /// All notes of the account, those among them that earlier steps have added.
  case read(AccountID)
  /// Adds a note at the end.
  case append(Int, to: AccountID)

  public var account: AccountID {
    switch self {
    case .read(let account), .append(_, let account): account
    }
  }

  public var description: String {
    switch self {
    case .read(let account): "read \(account)"
    case .append(let note, let account): "append note \(note) to \(account)"
    }
  }
}

/// What can be done with accounts. Each of it happens wholly or not at all, and as if nothing else happened at the time.
public enum BankOperation: Hashable, Codable, Sendable, CustomStringConvertible {
  /// Moves money from one account to another, if the first one holds as much.
  case transfer(cents: Int, from: AccountID, to: AccountID)
  /// Pays money out of an account, if that and the linked one hold as much together. The account itself may fall below 0.
  case withdrawLinked(cents: Int, from: AccountID, linked: AccountID)
  /// What does each account hold?
  case readAll
  /// These steps, one after the other.
  case transaction([NoteStep])

  public var description: String {
    switch self {
    case .transfer(let cents, let from, let to): "move \(cents) from \(from) to \(to)"
    case .withdrawLinked(let cents, let from, let linked):
      "withdraw \(cents) from \(from), linked to \(linked)"
    case .readAll: "read all accounts"
    case .transaction(let steps): steps.map { "\($0)" }.joined(separator: ", ")
    }
  }
}

/// What a client asks of a node, any node. It counts its requests from 1, and has one at a time under way.
///
/// Whoever hears nothing asks the same node again, under the same number: it is the same request, and happens once.
public struct BankRequest: WireValue, Codable, CustomStringConvertible {
  public let client: Int
  public let number: Int
  public let operation: BankOperation

  public init(client: Int, number: Int, _ operation: BankOperation) {
    self.client = client
    self.number = number
    self.operation = operation
  }

  public var description: String { "\(operation) (c\(client).\(number))" }
}

/// What a node answers to a client.
public enum BankReply: WireValue, Codable, CustomStringConvertible {
  /// To a transfer and a withdrawal: it has happened.
  case done
  /// To a transfer and a withdrawal: there is too little money. Nothing has happened.
  case refused
  /// To `readAll`: the balances in cents, in the order of `AccountID.all`.
  case balances([Int])
  /// To a transaction, which has happened: what its reads have found, in their order.
  case notes([[Int]])
  /// To whatever came to nothing: it has not happened, and never will. The client may try anew, under a new number.
  case aborted

  public var description: String {
    switch self {
    case .done: "done"
    case .refused: "refused"
    case .balances(let balances): "\(balances.map { "\($0)" }.joined(separator: " "))"
    case .notes(let notes): notes.isEmpty ? "done" : notes.map { "\($0)" }.joined(separator: " ")
    case .aborted: "aborted"
    }
  }
}

/// What a node of the bank claims about itself. Nothing is judged by it: it is shown in pictures.
public struct BankStatus: NodeStatus {
  /// How many requests it is at work on.
  public var open: Int
  /// How many of its accounts are locked.
  public var locked: Int
  /// How many decisions have not reached everybody whom they concern.
  public var decided: Int

  public init(open: Int = 0, locked: Int = 0, decided: Int = 0) {
    self.open = open
    self.locked = locked
    self.decided = decided
  }

  public static var fieldNames: [String] { ["open", "locked", "decided"] }
  public var fields: SIMD8<Int64> { [Int64(open), Int64(locked), Int64(decided), 0, 0, 0, 0, 0] }
}

/// A node of the bank. What nodes say to each other is up to you.
public protocol BankNode: Node
where Request == BankRequest, Reply == BankReply, Output == NoOutput, Status == BankStatus {}

/// What the suite of stage 4D keeps to, and the handout prints.
public enum BankBounds {
  public static let nodes = 5
  public static let accounts = 10
  /// What each account holds at first.
  public static let initialCents = 100
  /// Where there is no fault, every request is answered within this time.
  public static let answerMilliseconds = 5_000
  /// Where there is no fault, so many of a hundred transfers are done.
  public static let donePercent = 50
  /// So long after the last fault, every request is answered.
  public static let settleMilliseconds = 15_000
}

// MARK: Bytes

extension AccountID {
  public func write(to writer: inout WireWriter) { writer.integer(number) }

  /// An account of the bank, and no other.
  public init(from reader: inout WireReader) throws(WireError) {
    number = try reader.integer()
    guard (1...BankBounds.accounts).contains(number) else {
      throw .malformed(what: "an unknown account", offset: reader.offset)
    }
  }
}

extension BankRequest {
  public func write(to writer: inout WireWriter) {
    writer.byte(0x38)
    writer.integer(client)
    writer.integer(number)
    switch operation {
    case .transfer(let cents, let from, let to):
      writer.byte(0)
      writer.integer(cents)
      from.write(to: &writer)
      to.write(to: &writer)
    case .withdrawLinked(let cents, let from, let linked):
      writer.byte(1)
      writer.integer(cents)
      from.write(to: &writer)
      linked.write(to: &writer)
    case .readAll: writer.byte(2)
    case .transaction(let steps):
      writer.byte(3)
      writer.unsigned(UInt64(steps.count))
      for step in steps {
        switch step {
        case .read(let account):
          writer.byte(0)
          account.write(to: &writer)
        case .append(let note, let account):
          writer.byte(1)
          writer.integer(note)
          account.write(to: &writer)
        }
      }
    }
  }

  public init(from reader: inout WireReader) throws(WireError) {
    guard try reader.byte() == 0x38 else {
      throw .malformed(what: "an unknown request to a bank", offset: reader.offset)
    }
    (client, number) = (try reader.integer(), try reader.integer())
    switch try reader.byte() {
    case 0:
      operation = .transfer(
        cents: try reader.integer(), from: try AccountID(from: &reader), to: try AccountID(from: &reader))
    case 1:
      operation = .withdrawLinked(
        cents: try reader.integer(), from: try AccountID(from: &reader), linked: try AccountID(from: &reader))
    case 2: operation = .readAll
    case 3:
      var steps: [NoteStep] = []
      for _ in 0..<(try reader.count()) {
        switch try reader.byte() {
        case 0: steps.append(.read(try AccountID(from: &reader)))
        case 1: steps.append(.append(try reader.integer(), to: try AccountID(from: &reader)))
        default: throw .malformed(what: "an unknown step", offset: reader.offset)
        }
      }
      operation = .transaction(steps)
    default: throw .malformed(what: "an unknown bank operation", offset: reader.offset)
    }
  }
}

extension BankReply {
  public func write(to writer: inout WireWriter) {
    switch self {
    case .done: writer.byte(0x39)
    case .refused: writer.byte(0x3A)
    case .aborted: writer.byte(0x3B)
    case .balances(let balances):
      writer.byte(0x3C)
      Self.write(balances, to: &writer)
    case .notes(let notes):
      writer.byte(0x3D)
      writer.unsigned(UInt64(notes.count))
      for list in notes { Self.write(list, to: &writer) }
    }
  }

  public init(from reader: inout WireReader) throws(WireError) {
    switch try reader.byte() {
    case 0x39: self = .done
    case 0x3A: self = .refused
    case 0x3B: self = .aborted
    case 0x3C: self = .balances(try Self.integers(from: &reader))
    case 0x3D:
      var notes: [[Int]] = []
      for _ in 0..<(try reader.count()) { notes.append(try Self.integers(from: &reader)) }
      self = .notes(notes)
    default: throw .malformed(what: "an unknown reply from a bank", offset: reader.offset)
    }
  }

  private static func write(_ integers: [Int], to writer: inout WireWriter) {
    writer.unsigned(UInt64(integers.count))
    for integer in integers { writer.integer(integer) }
  }

  private static func integers(from reader: inout WireReader) throws(WireError) -> [Int] {
    var integers: [Int] = []
    for _ in 0..<(try reader.count()) { integers.append(try reader.integer()) }
    return integers
  }
}
