/// The runtime of another programming language that has loaded LabKit as a shared library, and runs the nodes' code.
///
/// A call is a request in one buffer and its result in another. `lab read languages` specifies both.
final class ForeignRuntime {
  /// Answers the request in the buffer, and returns the length of the result; 0 if the node's code failed.
  typealias Callback = @convention(c) () -> Int

  /// What the runtime is asked to do.
  enum Operation: Int {
    case start = 1
    case message, timer, request
    case entry, describeNode, describeValue
    case beginProject, check, nextRequest, recordReply, history, fromJSON, toJSON
    case saveMemory, restoreMemory, fingerprint
    case providedReply, providedOutput
  }

  /// Stands for the node that has started last.
  static let lastStartedNode: Int = -1
  private static let headerWords: Int = 9

  /// Set before any node is created. A program has one thread.
  nonisolated(unsafe) static var current: ForeignRuntime?

  /// Converts the messages that are in LabKit's encoding.
  let coder: WireCoder = WireCoder(isKept: true)
  private let request: UnsafeMutablePointer<Int>
  private let result: UnsafeRawPointer
  private let capacity: Int
  private let callback: Callback

  init(request: UnsafeMutablePointer<Int>, result: UnsafeRawPointer, capacity: Int, callback: Callback) {
    self.request = request
    self.result = result
    self.capacity = capacity
    self.callback = callback
  }

  /// Sets the clocks and the random seed of the next handler.
  func prepare(_ environment: HandlerEnvironment) {
    request[5] = environment.uptimeMicroseconds
    request[6] = environment.wallMicroseconds
    request[7] = Int(truncatingIfNeeded: environment.randomSeed)
    request[8] = environment.notesSources ? 1 : 0
  }

  /// The result is valid until the next call.
  func call(_ operation: Operation, node: Int = 0, _ first: Int = 0, _ second: Int = 0, body: [UInt8] = [])
    -> ForeignResult
  {
    precondition(body.count <= capacity - 8 * Self.headerWords, "a node's disk or message is too large")
    (request[0], request[1], request[2], request[3], request[4]) = (
      operation.rawValue, node, first, second, body.count
    )
    UnsafeMutableRawPointer(request + Self.headerWords).copyMemory(from: body, byteCount: body.count)
    return ForeignResult(UnsafeRawBufferPointer(start: result, count: min(max(0, callback()), capacity)))
  }
}

/// Reads a result: 64-bit words and byte strings. Past its end, all words are 0.
struct ForeignResult {
  private let buffer: UnsafeRawBufferPointer
  private var offset: Int = 0

  init(_ buffer: UnsafeRawBufferPointer) { self.buffer = buffer }

  mutating func word() -> Int {
    guard offset + 8 <= buffer.count else { return 0 }
    defer { offset += 8 }
    return buffer.loadUnaligned(fromByteOffset: offset, as: Int.self)
  }

  mutating func bytes(_ count: Int = .max) -> UnsafeRawBufferPointer {
    let start = offset
    offset += min(max(0, count), buffer.count - offset)
    return UnsafeRawBufferPointer(rebasing: buffer[start..<offset])
  }

  mutating func mark() -> EntryMark? {
    let isPresent = word() != 0
    let mark = EntryMark(term: word(), digest: UInt64(truncatingIfNeeded: word()))
    return isPresent ? mark : nil
  }
}
