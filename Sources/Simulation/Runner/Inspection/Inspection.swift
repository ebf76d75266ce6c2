import LabKit
import Platform

/// What a replay shows beyond its trace: each handler's prints, its changes, and where its effects came from.
public struct Inspection: Sendable, Codable {
  /// One effect of a handler.
  public struct Effect: Sendable, Hashable, Codable {
    /// The node that a message is for; 0 for other effects.
    public let receiver: Int
    /// What a persist changes on the disk. For a send, one edit whose value is the message.
    public let edits: [InspectedValue.Edit]
    /// The student's lines that led to it, innermost first, such as "Raft/Raft.swift:31".
    public fileprivate(set) var callers: [String] = []
    fileprivate let addresses: [UInt64]
  }

  /// One call of a handler of the student's.
  public struct Handler: Sendable, Codable {
    /// The node, counted from 1.
    public let node: Int
    /// Which of that node's handlers it is, counted from 1.
    public internal(set) var number: Int
    /// The processor time that it took.
    public let microseconds: Int
    /// The lines that it printed.
    public let prints: [String]
    /// What changed in the node's stored properties.
    public let fields: [InspectedValue.Edit]
    /// The whole disk before the handler; nil unless the node starts, or is inspected for the first time.
    public let disk: [InspectedValue.Edit]?
    /// In the order in which the handler asked for them.
    public fileprivate(set) var effects: [Effect]
    /// Likely mistakes that did not stop the handler, such as reading a causal context as the wrong type; nil if there are none.
    public internal(set) var warnings: [Text]?
    /// The message that it received, if a provided node sent that.
    public internal(set) var input: InspectedValue?
    /// The disk keys that it looked up, if it is a start.
    public internal(set) var lookups: [String]?
    /// The lines that it ran; nil if they were not recorded.
    public internal(set) var lines: ExecutedLines?
  }

  /// The first byte of a handler's frame.
  static let frameTag: UInt8 = 30
  /// The first byte of the frame with a provided node's message.
  static let inputFrameTag: UInt8 = 36
  /// The first byte of the frame with the disk keys that a start has looked up.
  static let lookupsFrameTag: UInt8 = 37

  /// In the order in which each process ran them.
  public var handlers: [Handler] = []
  /// What the handler that did not return had printed.
  public var lastPrints: [String] = []
  /// The warnings of the handler that did not return; nil if there are none.
  public var lastWarnings: [Text]?
  /// The message that the handler that did not return had received, if a provided node sent that.
  public var lastInput: InspectedValue?
  /// The lines that the handler that did not return had run; nil if they were not recorded.
  public var lastLines: ExecutedLines?
  /// True if no debugger can repeat the run, as for a program behind the bridge.
  public var lacksDebugger: Bool?

  /// Creates an empty inspection.
  public init() {}

  /// Turns the effects' return addresses into lines of the student's sources.
  mutating func findCallers(in program: String, runtime: any ProgramRuntime) {
    let addresses = Set(handlers.lazy.flatMap(\.effects).flatMap(\.addresses))
    guard !addresses.isEmpty else { return }
    let lines = Symbolizer.callSites(of: addresses.sorted(), in: program).mapValues { locations in
      locations.compactMap {
        runtime.studentPlace("\($0.path):\($0.line)")?.dropFirst(runtime.sourceFolder.count)
      }
    }
    for handler in handlers.indices {
      for effect in handlers[handler].effects.indices {
        let callers = handlers[handler].effects[effect].addresses.flatMap { lines[$0] ?? [] }
        handlers[handler].effects[effect].callers = callers.reduce(into: []) { unique, caller in
          if unique.last != String(caller) { unique.append(String(caller)) }
        }
      }
    }
  }

  /// Splits printed bytes into lines. Invalid UTF-8 becomes replacement characters.
  static func lines(of bytes: some Collection<UInt8>, isTruncated: Bool) -> [String] {
    var lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines.map { String(decoding: $0, as: UTF8.self) } + (isTruncated ? ["…"] : [])
  }
}

extension Inspection.Handler {
  /// Reads a handler's frame.
  init(frame: ArraySlice<UInt8>) throws {
    var reader = WireReader(frame)
    _ = try reader.byte()
    (node, number, microseconds) = (try reader.integer(), try reader.integer(), try reader.integer())
    prints = Inspection.lines(of: try reader.raw(), isTruncated: try reader.byte() != 0)
    fields = try Self.edits(&reader)
    disk = try reader.byte() == 0 ? nil : Self.edits(&reader)
    effects = try (0..<reader.count()).map { _ in
      Inspection.Effect(
        receiver: try reader.integer(), edits: try Self.edits(&reader),
        addresses: try (0..<reader.count()).map { _ in try reader.unsigned() })
    }
    // A program without return addresses sends its lines as text.
    guard !reader.isAtEnd else { return }
    for effect in effects.indices {
      effects[effect].callers = try (0..<reader.count()).map { _ in try reader.text() }
    }
  }

  private static func edits(_ reader: inout WireReader) throws -> [InspectedValue.Edit] {
    try (0..<reader.count()).map { _ in try InspectedValue.Edit(from: &reader) }
  }
}
