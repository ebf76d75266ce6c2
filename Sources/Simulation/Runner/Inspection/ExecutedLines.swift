import LabKit

/// The student's statements that one handler ran. The program reports them, so they are not trusted.
public struct ExecutedLines: Sendable, Codable {
  /// How the record ends.
  public enum End: String, Sendable, Codable, CaseIterable {
    case returned, raised
    /// The handler ran more statements than are recorded.
    case truncated
  }

  /// A simple statement, or the head of a compound one.
  public struct Statement: Sendable, Hashable, Codable {
    /// What sort of statement it is.
    public enum Kind: String, Sendable, Codable, CaseIterable {
      case statement, call, iteration
      /// It returns a value.
      case `return`
    }

    /// Such as "raft/node.py".
    public let file: String
    /// Its first line.
    public let line: Int
    /// How many blocks of its function enclose it.
    public let indent: Int
    /// What sort of statement it is.
    public let kind: Kind
    /// The code, cut after each expression that may have a value.
    public let pieces: [String]
  }

  /// One run of a statement.
  public struct Row: Sendable, Hashable, Codable {
    /// An index into the statements.
    public var statement: Int
    /// How many of the student's calls enclose the one that it is in.
    public let depth: Int
    /// True if an exception left it; otherwise nil.
    public let raises: Bool?
    /// One after each piece but the last; empty where none is shown.
    public let values: [String]
    /// The outcome of a condition, what is assigned or returned, the exception's type, or a handler's input.
    public var result: String?
  }

  /// A change of one part of the node's fields.
  public struct Write: Sendable, Codable {
    /// An index into the rows.
    public let row: Int
    /// The keys that lead to the part.
    public let keys: [String]
  }

  /// The first byte of the frame.
  static let frameTag: UInt8 = 35
  private static let maxTextBytes: Int = 2_000
  private static let maxNesting: Int = 5_000

  /// How the record ends.
  public let end: End
  /// The statements that the rows refer to.
  public let statements: [Statement]
  /// In the order in which they began.
  public let rows: [Row]
  /// In order. There are none unless the handler returned.
  public let writes: [Write]

  /// Reads a frame.
  package init(frame: ArraySlice<UInt8>) throws {
    var reader = WireReader(frame.dropFirst())
    end = try reader.choice(of: End.allCases)
    let statements = try (0..<reader.count()).map { _ in
      Statement(
        file: Self.text(try reader.raw()), line: try reader.integer(),
        indent: try reader.number(below: Self.maxNesting),
        kind: try reader.choice(of: Statement.Kind.allCases),
        pieces: try Self.texts(&reader))
    }
    let rows = try (0..<reader.count()).map { _ in
      let statement = try reader.number(below: statements.count)
      let depth = try reader.number(below: Self.maxNesting)
      let raises = try reader.byte() != 0
      let texts = try Self.texts(&reader)
      guard texts.count == statements[statement].pieces.count, let result = texts.last else {
        throw WireError.malformed(what: "a wrong number of values", offset: reader.offset)
      }
      return Row(
        statement: statement, depth: depth, raises: raises ? true : nil, values: texts.dropLast(),
        result: result.isEmpty ? nil : result)
    }
    writes = try (0..<reader.count()).map { _ in
      Write(row: try reader.number(below: rows.count), keys: try Self.texts(&reader))
    }
    self.statements = statements
    self.rows = rows
  }

  private static func texts(_ reader: inout WireReader) throws -> [String] {
    try (0..<reader.count()).map { _ in text(try reader.raw()) }
  }

  /// One line of bounded length.
  private static func text(_ bytes: ArraySlice<UInt8>) -> String {
    let text = String(decoding: bytes.prefix(maxTextBytes), as: UTF8.self)
    let printable = UInt8(ascii: " ")...UInt8(ascii: "~")
    guard !text.utf8.allSatisfy(printable.contains) else { return text }
    return text.unicodeScalars.map { $0.properties.generalCategory == .control ? " " : String($0) }.joined()
  }
}

extension WireReader {
  fileprivate mutating func number(below limit: Int) throws -> Int {
    let number = try unsigned()
    guard number < limit else { throw WireError.malformed(what: "a number out of range", offset: offset) }
    return Int(number)
  }

  fileprivate mutating func choice<Choice>(of all: [Choice]) throws -> Choice {
    all[try number(below: all.count)]
  }
}
