@_spi(Checker) import LabKit
import Localization

/// A world as its judge sees it: commands in, trace out.
public protocol SimulatedWorld: AnyObject {
  /// Carries out the commands, then lets time pass. `consume` is handed the trace, batch by batch.
  ///
  /// With a step that is not 0, it stops at the end of the first step in which a node has told something new.
  func run(
    _ commands: [WorldCommand], until timeMicroseconds: Int, stopsOnReply: Bool, stepMicroseconds: Int,
    consume: ([UInt8]) throws -> Void
  ) throws -> Advance
}

/// How far a world advanced, and why it stopped.
public struct Advance: Sendable {
  public let reason: AdvanceEnd
  public let nowMicroseconds: Int
  /// How many handlers have run since the beginning.
  public let calls: Int
  /// What the world stopped for, if it stopped for a watch.
  public let hit: WatchHit?

  public init(reason: AdvanceEnd, nowMicroseconds: Int, calls: Int, hit: WatchHit?) {
    self.reason = reason
    self.nowMicroseconds = nowMicroseconds
    self.calls = calls
    self.hit = hit
  }
}

/// What a student's program did instead of answering.
public struct ProgramTrouble: Error, Sendable {
  public let outcome: Outcome
  public let message: Text
  /// More about a handler that hung: its stack.
  public var diagnosis: Text?
  /// The line of the student's code that trapped, if it is known.
  var trapLocation: String?
}

/// The engine beside the student's code, in the student's process.
public final class TogetherWorld: SimulatedWorld {
  let provided = ProvidedNodes()
  private let providedCount: Int
  private let process: HostedProcess
  private let budget: RunBudget?
  /// All that was sent to the program, if it is kept: the run can be carried out again from it, without a judge.
  public private(set) var framesSent: [[UInt8]]?
  /// Whether the program waits for what comes next. Then it can serve another world, even if this one's run was broken off.
  private(set) var isIdle = true
  /// All frames are put together in the same memory.
  private var writer = WireWriter()

  public init(
    _ process: HostedProcess, _ configuration: WorldConfiguration, keepsFrames: Bool = false,
    budget: RunBudget? = nil
  ) throws {
    providedCount = configuration.givenNodes
    self.budget = budget
    self.process = process
    framesSent = keepsFrames ? [] : nil
    writer.byte(HostRequest.makeWorld.rawValue)
    configuration.write(to: &writer)
    try send(writer.bytes)
  }

  private func send(_ frame: [UInt8]) throws {
    framesSent?.append(frame)
    try process.send(frame)
  }

  /// Sends a frame that is answered with exactly one.
  func exchange(_ frame: [UInt8]) throws -> ArraySlice<UInt8> {
    try send(frame)
    let answer = try process.receive()
    try budget?.spend(bytes: answer.count)
    return answer
  }

  public func run(
    _ commands: [WorldCommand], until timeMicroseconds: Int, stopsOnReply: Bool, stepMicroseconds: Int,
    consume: ([UInt8]) throws -> Void
  ) throws -> Advance {
    writer.bytes.removeAll(keepingCapacity: true)
    writer.byte(HostRequest.run.rawValue)
    writer.unsigned(UInt64(commands.count))
    for command in commands { command.write(to: &writer) }
    writer.integer(timeMicroseconds)
    writer.byte(stopsOnReply ? 1 : 0)
    writer.integer(stepMicroseconds)
    isIdle = false
    try send(writer.bytes)
    while true {
      let frame = try process.receive()
      try budget?.spend(bytes: frame.count)
      if frame.first == PreviewedTrace.frameTag, process.previewed != nil {
        try process.previewed?.add(frame: frame)
        continue
      }
      if frame.first == ExerciseProgram.eventFrameTag, let node = frame.dropFirst().first,
        node > 0, node <= providedCount
      {
        try send(provided.handle(Int(node), Array(frame.dropFirst(2))))
        continue
      }
      var reader = WireReader(frame)
      guard try reader.byte() == HostAnswer.batch.rawValue else {
        throw ProgramTrouble(
          outcome: .exited, message: "the program's reply is not a batch of events")
      }
      let isLast = try reader.byte() == 1
      isIdle = isLast
      let reason = AdvanceEnd(rawValue: try reader.byte()) ?? .time
      let now = try reader.integer()
      let calls = try reader.integer()
      process.previewed?.removeRecords()
      try consume(reader.array())
      guard isLast else { continue }
      let hit = reason == .watch ? try WatchHit(from: &reader) : nil
      return Advance(reason: reason, nowMicroseconds: now, calls: calls, hit: hit)
    }
  }
}

/// The engine in this process, each of the student's nodes in a process of its own.
public final class ApartWorld: SimulatedWorld {
  let provided = ProvidedNodes()
  private let world: World<EncodedMessage>

  /// - Parameters:
  ///   - processes: one program for each node that the course does not provide.
  ///   - secret: keeps the run's seed from the nodes, if they are not to know what will happen.
  ///   - budget: what the run may take of this process, if its nodes are not to be trusted with it.
  public init(
    _ processes: [HostedProcess], _ configuration: WorldConfiguration, secret: SecretKey? = nil,
    budget: RunBudget? = nil
  ) throws {
    let given = configuration.givenNodes
    var told = configuration
    if secret != nil { told.seed = 0 }
    for (offset, process) in processes.prefix(configuration.nodes - given).enumerated() where !process.forks {
      try process.send(World<EncodedMessage>.frameToMakeNode(given + offset + 1, told))
    }
    world = World(
      apart: configuration,
      processes: RemoteProcesses { [told] node in
        guard node > given else { return }
        let process = processes[node - given - 1]
        guard process.forks else { return }
        try process.boot()
        try process.send(World<EncodedMessage>.frameToMakeNode(node, told))
      } exchange: { [provided] node, frame in
        guard node > given else { return try provided.handle(node, frame)[...] }
        let process = processes[node - given - 1]
        try process.send(frame)
        let answer = try process.receive()
        try budget?.spend(bytes: answer.count)
        return answer
      } randomSeed: {
        secret?.number(for: [$0]) ?? $0
      })
  }

  public func run(
    _ commands: [WorldCommand], until timeMicroseconds: Int, stopsOnReply: Bool, stepMicroseconds: Int,
    consume: ([UInt8]) throws -> Void
  ) throws -> Advance {
    for command in commands { try world.perform(command) }
    let reason = try withoutActuallyEscaping(consume) { consume in
      world.flush = consume
      defer { world.flush = nil }
      do {
        return try world.advance(
          until: timeMicroseconds, stopsOnReply: stopsOnReply, step: stepMicroseconds)
      } catch {
        // What led to a node's bad end is known here, unlike in a program that is gone.
        try consume(world.takeTrace())
        throw error
      }
    }
    try consume(world.takeTrace())
    return Advance(reason: reason, nowMicroseconds: world.now, calls: world.calls, hit: world.hit)
  }
}
