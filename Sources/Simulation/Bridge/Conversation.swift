import Glibc
@_spi(Foreign) import LabKit

/// Exchanges lines with the student's program. If that fails, it tells `lab` why, and ends the bridge.
final class Conversation {
  /// The frames of the node protocol that explain a failure.
  private enum Frame: UInt8 {
    case labError = 3
    case exception = 34
    case exchange = 38
    case notImplemented = 250
  }

  private static let toLab: Int32 = 4
  private static let maxShownBytes: Int = 1_000

  /// The event that is being written, or was sent last.
  var event = JSONWriter()
  /// Where the event's clocks begin, which would only lengthen a failure's screen.
  var shownLength: Int?
  private let program: String
  private let isConfined: Bool
  private var process: NodeProcess?

  init(program: String, isConfined: Bool) {
    self.program = program
    self.isConfined = isConfined
  }

  /// Ends the program. The next event starts it again.
  func endProcess() { process = nil }

  /// Begins a new event.
  func begin(_ kind: StaticString) {
    event.bytes.removeAll(keepingCapacity: true)
    shownLength = nil
    event.literal("{\"event\":\"")
    event.literal(kind)
    event.literal("\"")
  }

  /// Sends the event, and reads its answer.
  func ask<Value>(_ read: (JSON) throws(Mismatch) -> Value) -> Value {
    event.literal("}\n")
    let answer: JSON
    do { answer = try JSON(exchange()) } catch { refuse(.notJSON(column: error.offset + 1)) }
    guard answer.kind == .object else { refuse(.notJSON(column: 1)) }
    if let task = answer["unimplemented"] { reportUnimplemented(task, SourceCall.stack(in: answer)) }
    if let error = answer["error"] {
      reportException(error.stringBytes ?? error.source, SourceCall.stack(in: answer))
    }
    do { return try read(answer) } catch { refuse(HostMessage(error)) }
  }

  private func exchange() -> [UInt8] {
    guard let running = process ?? NodeProcess(program: program, isConfined: isConfined) else {
      stop(because: String(cString: strerror(errno)))
    }
    process = running
    do { return try running.exchange(event.bytes, whenWaiting: reportExchange) } catch {
      switch error {
      case .lineTooLong: refuse(.lineTooLong(mebibytes: NodeProcess.maxLineBytes >> 20))
      case .secondLine: refuse(.secondLine)
      case .ended(let code):
        reportExchange()
        // Where lab looks for a crash report.
        Glibc.write(STDERR_FILENO, running.errors, running.errors.count)
        _exit(code)
      }
    }
  }

  /// Fails the run because of the last answer.
  func refuse(_ reason: HostMessage) -> Never {
    reportExchange()
    reason.send(as: .trap)
    reportException(ArraySlice(reason.english.utf8), [])
  }

  /// Fails the run because of an error that is not the student's.
  func stop(because reason: String) -> Never {
    send(.labError) { $0.text(reason) }
    _exit(1)
  }

  private func reportExchange() {
    let shown = shownLength.map { event.bytes[..<$0] + ", …}".utf8 }.map(Array.init) ?? event.bytes
    send(.exchange) { frame in
      for line in [shown, process?.received ?? []] { frame.raw(line.prefix(Self.maxShownBytes)) }
    }
  }

  private func reportException(_ summary: ArraySlice<UInt8>, _ stack: [SourceCall]) -> Never {
    send(.exception) { frame in
      frame.raw(summary.prefix(Self.maxShownBytes))
      frame.unsigned(UInt64(stack.count))
      for call in stack { Self.write(call, to: &frame) }
    }
    _exit(1)
  }

  private func reportUnimplemented(_ task: JSON, _ stack: [SourceCall]) -> Never {
    guard let call = stack.first else { reportException(task.source, []) }
    let named = task.string.flatMap { $0.isEmpty ? nil : $0 } ?? call.function
    send(.notImplemented) {
      Self.write(SourceCall(function: named, file: call.file, line: call.line), to: &$0)
    }
    _exit(1)
  }

  private static func write(_ call: SourceCall, to frame: inout WireWriter) {
    frame.text(call.function)
    frame.text(call.file)
    frame.integer(call.line)
  }

  private func send(_ tag: Frame, _ fill: (inout WireWriter) -> Void) {
    var frame = WireWriter()
    frame.byte(tag.rawValue)
    fill(&frame)
    let bytes = withUnsafeBytes(of: UInt32(frame.bytes.count).littleEndian, Array.init) + frame.bytes
    Glibc.write(Self.toLab, bytes, bytes.count)
  }
}
