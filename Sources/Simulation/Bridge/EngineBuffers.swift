import LabKit

/// The memory through which the engine calls a node. `lab read languages` has its layout.
final class EngineBuffers {
  enum Operation: Int {
    case start = 1
    case message, timer, request
    case entry, describeNode, describeValue
  }

  /// The kinds of record in a result.
  private enum Record: Int {
    case send = 1
    case setTimer, cancelTimer, persist, reply, output, source
  }

  static let capacity: Int = 64 << 20
  private static let headerWords: Int = 9

  let request: UnsafeMutablePointer<Int> = .allocate(capacity: capacity / 8)
  let result: UnsafeMutableRawPointer = .allocate(byteCount: capacity, alignment: 8)
  /// The result's length so far. Past the capacity, nothing more is written.
  var length: Int = 0

  var operation: Operation? { Operation(rawValue: request[0]) }
  var node: Int { request[1] }
  var firstArgument: Int { request[2] }
  var secondArgument: Int { request[3] }
  var uptimeMicroseconds: Int { request[5] }
  var wallMicroseconds: Int { request[6] }
  var randomSeed: UInt64 { UInt64(truncatingIfNeeded: request[7]) }
  var wantsSources: Bool { request[8] != 0 }
  var body: [UInt8] { Array(UnsafeRawBufferPointer(start: request + Self.headerWords, count: request[4])) }

  func append(_ bytes: UnsafeRawBufferPointer) {
    defer { length += bytes.count }
    guard length + bytes.count <= Self.capacity else { return }
    UnsafeMutableRawBufferPointer(start: result + length, count: bytes.count).copyMemory(from: bytes)
  }

  func append(_ word: Int) { withUnsafeBytes(of: word, append) }

  func append(_ mark: EntryMark?) {
    append(mark == nil ? 0 : 1)
    append(mark?.term ?? 0)
    append(Int(truncatingIfNeeded: mark?.digest ?? 0))
  }

  func append(_ effect: Effect) {
    func add(
      _ record: Record, _ first: Int = 0, _ second: Int = 0, name: String = "", body: ArraySlice<UInt8> = []
    ) {
      for call in effect.stack where wantsSources { append(.source, call.line, 0, name: call.file, body: []) }
      append(record, first, second, name: name, body: body)
    }
    switch effect.action {
    case .send(let kind, let body, let receivers):
      for receiver in receivers { add(.send, receiver, name: kind, body: body[...]) }
    case .setTimer(let name, let microseconds): add(.setTimer, microseconds, name: name)
    case .cancelTimer(let name): add(.cancelTimer, name: name)
    case .persist(let key, let value): add(.persist, name: key, body: value)
    case .reply(let body, let client, let operation): add(.reply, client, operation, body: body[...])
    case .output(let body): add(.output, body: body[...])
    }
  }

  private func append(_ record: Record, _ first: Int, _ second: Int, name: String, body: ArraySlice<UInt8>) {
    var name = name
    withUnsafeBytes(of: (record.rawValue, first, second, name.utf8.count, body.count), append)
    name.withUTF8 { append(UnsafeRawBufferPointer($0)) }
    body.withUnsafeBytes(append)
  }
}
