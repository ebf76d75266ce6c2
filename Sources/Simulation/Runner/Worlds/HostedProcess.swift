import Foundation
import LabKit
import Platform

/// A student's built program, running, with its troubles told in a student's words.
public final class HostedProcess {
  /// How closely `lab` looks at the program.
  public enum Scrutiny: Sendable, Equatable {
    /// Its prints are discarded.
    case none
    /// Its prints are kept for `takePrinted`.
    case logging
    /// Its handlers get more time, because describing their messages counts against it.
    case recording
    /// It reports its handlers from this one on, and its stack if it hangs. They get more time, or less if a hang is expected.
    case inspection(firstHandler: Int, lines: ClosedRange<Int>?, expectsHang: Bool)
    /// Its handlers get a small share of their time, because only the optimised build decides whether one hangs.
    case impatient
  }

  /// A program that reports more is treated like one that sends an invalid frame.
  private static let maxInspectedBytes: Int = 128 << 20
  private static let recordingSlowdown = 8
  private static let impatientMilliseconds: Int = 150
  private static let maxWarningsPerHandler: Int = 3

  private let scrutiny: Scrutiny
  private let runtime: any ProgramRuntime
  private let isInterpreted: Bool
  /// Whether the program has sent its first frame.
  private var hasConnected: Bool = false
  private var inspectedHandlers: [Inspection.Handler] = []
  /// Roughly the memory that they take.
  private var inspectedBytes: Int = 0
  /// The warnings of the handler that is running.
  private var warnings: [Text] = []
  /// The running handler's message from a provided node, and the lines that it has reported.
  private var input: InspectedValue?
  private var executedLines: ExecutedLines?
  private var lookups: [String]?
  /// Why LabKit is about to trap.
  private var trapReason: Text?
  /// The event that the bridge's child has not answered, or has answered wrongly.
  private var exchange: LineExchange?
  /// Nil unless the program previews its trace.
  var previewed: PreviewedTrace?
  private let process: ChildProcess
  /// In a sandbox, `process` is bubblewrap, and the program is its child.
  private var programPID: Int32
  /// Whether every boot of a node has a process of its own.
  private let hasFreshBoots: Bool
  /// Whether the program forks for that. A bridge starts a new child instead.
  let forks: Bool
  private let isBridge: Bool
  public private(set) var programs: [String] = []

  /// - Parameters:
  ///   - isSandboxed: whether the program is kept from everything but `lab`.
  ///   - hasFreshBoots: whether every boot of a node has a process of its own.
  ///   - variables: what it finds in its environment beside the usual.
  ///   - previewsTrace: whether a world in it sends its newest records before each handler.
  ///   - zygotes: where an interpreter outside a sandbox is forked from, and `zygoteNumber` from which of them.
  public init(
    program: String, runtime: any ProgramRuntime, variables: [String: String] = [:],
    usesRandomHashing: Bool = false,
    tunables: String? = nil, launcher: [String] = [], isSandboxed: Bool = false, hasFreshBoots: Bool = false,
    scrutiny: Scrutiny = .none, previewsTrace: Bool = false, zygotes: Zygotes? = nil, zygoteNumber: Int = 0
  ) throws {
    self.hasFreshBoots = hasFreshBoots
    self.scrutiny = scrutiny
    self.runtime = runtime
    let launch = try runtime.launch(program, isSandboxed: isSandboxed, usesRandomHashing: usesRandomHashing)
    isInterpreted = launch.host == .interpreter(launch.interpreter)
    isBridge = launch.host == .bridge(launch.interpreter)
    forks = hasFreshBoots && !isBridge
    var environment = launch.environment
    if !isSandboxed, environment["PATH"] == nil { environment["PATH"] = "/usr/bin:/bin" }
    if isBridge, hasFreshBoots { environment["LAB_FRESH_BOOTS"] = "1" }
    if isBridge, isSandboxed { environment["LAB_CONFINED"] = "1" }
    // With LD_BIND_NOW, symbols are resolved once before the forks instead of in each boot.
    if forks { environment.merge(["LAB_FORKS": "1", "LD_BIND_NOW": "1"]) { $1 } }
    environment["LAB_TEMPLATES"] = "1"
    environment["GLIBC_TUNABLES"] = ProcessInfo.processInfo.environment["GLIBC_TUNABLES"]
    environment.merge(variables) { $1 }
    if let tunables { environment["GLIBC_TUNABLES"] = tunables }
    // What follows is read only after a fork.
    let startEnvironment = environment
    if previewsTrace {
      environment["LAB_PREVIEW"] = "1"
      previewed = PreviewedTrace()
    }
    var (limits, prints) = (ChildProcess.Limits(), PrintDestination.nowhere)
    limits.countsDescendants = isBridge
    switch scrutiny {
    case .none: break
    case .logging: prints = .withErrors
    case .recording: limits.handlerCPUMilliseconds *= Self.recordingSlowdown
    case .impatient: limits.handlerCPUMilliseconds = Self.impatientMilliseconds
    case .inspection(let first, let lines, let expectsHang):
      environment["LAB_LINES"] = lines.map { "\($0.lowerBound) \($0.upperBound)" }
      // A handler that only just exceeded the limit may stay under it this time, and leave no stack.
      let limit = limits.handlerCPUMilliseconds
      limits.handlerCPUMilliseconds = expectsHang ? limit / 2 : limit * Self.recordingSlowdown
      (environment["LAB_INSPECT"], limits.printsStackWhenHung, prints) = ("\(first)", expectsHang, .captured)
    }
    let forkRequests: ForkRequests? =
      forks ? (ForkRequest.boot.rawValue, ForkRequest.end.rawValue, ForkRequest.ask.rawValue) : nil
    if isSandboxed {
      environment["LAB_HOSTED"] = "1"
      var sandbox = Sandbox.forNode(program: program, environment: environment, mounts: launch.mounts)
      sandbox.limits.processorSeconds *= runtime.processorTimeFactor
      if isInterpreted { sandbox.profile = .interpreter }
      if isBridge { sandbox.adaptToBridge() }
      process = try ChildProcess(
        executable: Sandbox.nodeProgram, interpreter: launch.interpreter, environment: [:], limits: limits,
        in: sandbox, forkRequests: forkRequests, prints: prints)
    } else {
      let launcher = try (StudentUser.current()?.launcher ?? []) + launcher
      let words = launcher + launch.interpreter + [program]
      let zygote =
        isInterpreted ? try zygotes?.zygote(zygoteNumber, running: words, environment: startEnvironment) : nil
      process = try ChildProcess(
        executable: program, interpreter: launch.interpreter, environment: environment, limits: limits,
        under: launcher, forkRequests: forkRequests, prints: prints, zygote: zygote)
    }
    programPID = process.pid
    var reader = WireReader(try receive())
    hasConnected = true
    if isSandboxed { programPID = ProcessTree.children(of: process.pid).first ?? programPID }
    guard try reader.byte() == HostAnswer.hello.rawValue else {
      throw ProgramTrouble(
        outcome: .exited, message: "the program did not connect to lab; leave its entry point as it is")
    }
    let version = try reader.integer()
    guard version == hostProtocolVersion else {
      throw LabError(
        translatable:
          "the program speaks version \(version) of the protocol, lab speaks \(hostProtocolVersion)")
    }
    for _ in 0..<(try reader.count()) { programs.append(try reader.text()) }
  }

  /// Processor time that the program has used.
  package var processorSeconds: Double {
    forks || isBridge
      ? ProcessorTime.seconds(withChildrenOf: programPID) : ProcessorTime.seconds(of: programPID)
  }

  /// Frames in both directions, and their bytes.
  public var traffic: (frames: Int, bytes: Int) { process.traffic }

  /// How many handlers it has begun; nil if each boot has a process of its own.
  var callCount: Int? { process.lastCall?.call }

  /// Names the call that is known to hang, counted from the next one, or none.
  func expectHang(inCall number: Int?) {
    process.hangingCall = number.flatMap { number in callCount.map { $0 + number } }
  }

  public var pid: Int32 { process.pid }

  /// Throws a `ProgramTrouble` if the program has ended.
  public func checkIsRunning() throws {
    if let ending = process.endingIfEnded() { throw explained(.ended(ending)) }
  }

  /// What the program has printed since this was last asked.
  public func takePrinted() -> String { process.takePrinted() }

  /// Whether the program has called `print`.
  var hasPrinted: Bool { process.hasPrinted }

  /// Adds what the program has reported about its handlers.
  func addReports(to inspection: inout Inspection) {
    inspection.handlers += inspectedHandlers
    let (bytes, isTruncated) = process.capturedPrints
    inspection.lastPrints += Inspection.lines(of: bytes, isTruncated: isTruncated)
    inspection.lastWarnings = inspection.lastWarnings ?? distinctWarnings
    inspection.lastInput = inspection.lastInput ?? input
    if isBridge { inspection.lacksDebugger = true }
    inspection.lastLines = inspection.lastLines ?? executedLines
  }

  private var distinctWarnings: [Text]? {
    var seen: Set<Text> = []
    let distinct = warnings.filter { seen.insert($0).inserted }
    return distinct.isEmpty ? nil : distinct
  }

  /// Gives a node that is about to start a fresh process.
  public func boot() throws {
    do { try process.boot() } catch { throw explained(error) }
  }

  public func send(_ frame: [UInt8]) throws {
    do { try process.send(frame) } catch { throw explained(error) }
  }

  /// The next frame, which is to be let go of before the one after it is asked for.
  public func receive() throws -> ArraySlice<UInt8> {
    var frame = try nextFrame()
    while try keepReport(in: frame) {
      frame = []
      frame = try nextFrame()
    }
    switch frame.first {
    case HostAnswer.notImplemented.rawValue:
      var reader = WireReader(frame)
      _ = try reader.byte()
      let function = ProgramMessage.argument(try reader.raw())
      let file = ProgramMessage.argument(try reader.raw())
      let line = try reader.integer()
      throw ProgramTrouble(
        outcome: .notImplemented,
        message: "not implemented yet: \(function), \(runtime.sourceFolder + file.english):\(line)")
    case UncaughtException.frameTag:
      let exception = try UncaughtException(frame: frame, sourceFolder: runtime.sourceFolder)
      if isBridge, trapReason == nil { throw exception.failure(place) }
      let reason = trapReason.map { exchange?.explained($0) ?? $0 }
      throw exception.trouble(place, isInHandler: isInHandler, reason: reason)
    case HostAnswer.trouble.rawValue:
      var reader = WireReader(frame)
      _ = try reader.byte()
      throw ProgramTrouble(
        outcome: .labError,
        message: "the program could not continue: \(ProgramMessage.argument(try reader.raw()))")
    default:
      exchange = nil
      return frame
    }
  }

  /// Keeps a frame that precedes the answer. False for any other, and for an invalid or surplus message, which the caller
  /// then rejects as an answer.
  private func keepReport(in frame: ArraySlice<UInt8>) throws -> Bool {
    switch (frame.first, scrutiny) {
    case (Inspection.frameTag, .inspection) where inspectedBytes < Self.maxInspectedBytes:
      inspectedBytes += frame.count + 200
      var handler = try Inspection.Handler(frame: frame)
      // Each boot's process counts from 1, but the trace counts all handlers of the node.
      if forks { handler.number = inspectedHandlers.count + 1 }
      (handler.warnings, warnings) = (distinctWarnings, [])
      handler.input = input.take()
      handler.lookups = lookups.take()
      handler.lines = executedLines.take()
      inspectedHandlers.append(handler)
      return true
    case (Inspection.inputFrameTag, .inspection) where inspectedBytes < Self.maxInspectedBytes:
      inspectedBytes += frame.count + 200
      var reader = WireReader(frame.dropFirst())
      input = try InspectedValue(from: &reader)
      return true
    case (Inspection.lookupsFrameTag, .inspection) where inspectedBytes < Self.maxInspectedBytes:
      inspectedBytes += 4 * frame.count + 200
      var reader = WireReader(frame.dropFirst())
      lookups = []
      while !reader.isAtEnd { lookups?.append(try reader.text()) }
      return true
    case (ExecutedLines.frameTag, .inspection) where inspectedBytes < Self.maxInspectedBytes:
      inspectedBytes += 4 * frame.count
      executedLines = try ExecutedLines(frame: frame)
      return true
    case (ProgramMessage.warningTag, .inspection) where warnings.count < Self.maxWarningsPerHandler:
      guard let warning = ProgramMessage.text(in: frame) else { return false }
      warnings.append(warning)
      return true
    case (LineExchange.frameTag, _) where isBridge:
      exchange = try LineExchange(frame: frame)
      return true
    case (ProgramMessage.trapTag, _) where trapReason == nil:
      trapReason = ProgramMessage.text(in: frame)
      return trapReason != nil
    default: return false
    }
  }

  private func nextFrame() throws -> ArraySlice<UInt8> {
    do { return try process.receive() } catch { throw explained(error) }
  }

  private var expectsHang: Bool {
    if case .inspection(_, _, let expectsHang) = scrutiny { expectsHang } else { false }
  }

  /// False while a project's workload or checks run.
  var isInHandler: Bool { process.activity.isEmpty }

  private var place: Text {
    if let place = Self.place(ofActivity: process.activity) { return place }
    // After a slow handler has returned, the shared page already names a later one.
    if let node = previewed?.handler?.node { return "in a handler of n\(node)" }
    guard let call = process.lastCall else { return "in a handler" }
    return call.call == 0 ? "before its first handler" : "in a handler of n\(call.node)"
  }

  private func trapped(signal: Int32) -> ProgramTrouble {
    let report = runtime.crash(printed: process.printedText, signal: signal, reason: trapReason)
    return ProgramTrouble(
      outcome: .crashed,
      message: isInHandler
        ? "the node trapped \(place): \(report.text)" : "your code trapped \(place): \(report.text)",
      trapLocation: report.place)
  }

  /// Nil if the stack of the aborted program has none of the student's functions.
  private var runningCalls: Text? {
    let stack = runtime.stack(in: process.printedText)
    return stack.isEmpty ? nil : "It was running:\n" + StudentCall.list(stack)
  }

  private func hung(_ diagnosis: Text?) -> ProgramTrouble {
    ProgramTrouble(
      outcome: .hung,
      message: isInHandler
        ? "no return after 2 s of processor time \(place): that is the limit per handler"
        : "no return after 2 s of processor time \(place)",
      diagnosis: diagnosis)
  }

  private func explained(_ trouble: ChildProcess.Trouble) -> ProgramTrouble {
    switch (trouble, exchange) {
    case (.ended(.exited(LineExchange.codeOfKilledChild)), .some):
      return explainedInGeneral(.ended(.signaled(Signal.kill.number)))
    case (.ended(.exited(let code)), let exchange?):
      let report = runtime.crash(printed: process.printedText, signal: 0, reason: nil)
      return exchange.exit(code: code, place, report: report)
    case (.waiting, let exchange?): return exchange.silence(place, diagnosis: runningCalls)
    default: return explainedInGeneral(trouble)
    }
  }

  private func explainedInGeneral(_ trouble: ChildProcess.Trouble) -> ProgramTrouble {
    switch trouble {
    // In grading, the program's own memory limit ends it first. So the machine, or the job's limit, was too small.
    case .ended(.signaled(Signal.kill.number)) where hasFreshBoots:
      return ProgramTrouble(
        outcome: .labError,
        message: "the process was killed (signal 9), perhaps because the system ran out of memory")
    case .ended(.signaled(Signal.kill.number)):
      return ProgramTrouble(
        outcome: .crashed,
        message: "the process was killed (signal 9), perhaps because the system ran out of memory")
    case .ended(.signaled(let signal)):
      return trapped(signal: signal)
    case .ended(.exited(let code)) where !hasConnected:
      let lastLine = process.printedText.split(separator: "\n").last.map {
        ProgramMessage.argument(ArraySlice($0.utf8))
      }
      return ProgramTrouble(
        // An interpreter runs none of the student's code before it connects, and a bridge reports its child's end.
        outcome: isInterpreted || isBridge ? .labError : .exited,
        message: lastLine.map { "the program could not start: \($0)" }
          ?? "the program exited with code \(code) \(place)")
    case .ended(.exited(let code)):
      return ProgramTrouble(outcome: .exited, message: "the program exited with code \(code) \(place)")
    case .hung: return hung(runningCalls)
    case .waiting where !expectsHang && runtime.isCrashing(printed: process.printedText):
      // The backtracer did not come to an end.
      return trapped(signal: Signal.abort.number)
    case .waiting:
      return ProgramTrouble(
        outcome: .hung,
        message: "no return \(place), which waits without using the processor: a sleep, a lock or a read?",
        diagnosis: runningCalls)
    case .memoryExhausted(let bytes):
      return ProgramTrouble(
        outcome: .exhausted, message: "memory: \(bytes >> 20) MiB in use \(place)")
    case .outputFlood(let bytes):
      return ProgramTrouble(
        outcome: .exhausted, message: "output: more than \(bytes >> 20) MiB printed \(place)")
    case .silent:
      return ProgramTrouble(outcome: .labError, message: "no answer, although the program hardly ran")
    case .badFrame(let what):
      return ProgramTrouble(outcome: .exited, message: "the program sent an invalid reply: \(what)")
    }
  }
}
