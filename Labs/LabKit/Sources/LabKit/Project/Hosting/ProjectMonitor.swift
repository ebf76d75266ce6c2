/// Connects a project's code to a world: checks the invariants, and answers `lab`'s queries.
final class ProjectMonitor {
  private let code: any ProjectCode
  private let note: HostNote?
  private let manifest: ProjectManifest
  /// What the shared page says while each check runs.
  private let labels: [[UInt8]]
  /// Empty after the first failure.
  @exclusivity(unchecked) private var invariants: [Int]

  init(_ code: any ProjectCode, of world: WorldCore, note: HostNote?) throws {
    self.code = code
    self.note = note
    manifest = try code.begin(world)
    labels = manifest.checks.map { Self.label($0.isGoal ? .goal : .invariant, $0.name) }
    invariants = manifest.checks.enumerated().filter { !$0.element.isGoal }.map(\.offset)
    // Finding a `ProjectValue`'s kind by reflection takes longer than most handlers, and only diagrams need it.
    world.messages.commonKind = world.names.number(of: "message")
  }

  private static func label(_ activity: ProjectActivity, _ name: String = "") -> [UInt8] {
    [activity.rawValue] + name.utf8.prefix(200) + [0]
  }

  /// The encoded failure of the first invariant that does not hold.
  func checkInvariants(in world: WorldCore) throws -> [UInt8]? {
    guard !invariants.isEmpty, let failure = try firstFailure(among: invariants, in: world) else {
      return nil
    }
    invariants = []
    return try WireCodec.encode(failure)
  }

  /// Checks the invariants in a state of a search. Returns the id of their new memory, or nil if one does not hold.
  func memory(after call: InvariantCall, in world: WorldCore) throws -> Int? {
    // The first call saves the initial memory as 0.
    if call.memory == 0 { _ = try code.saveMemory() }
    code.restoreMemory(call.memory)
    for (operation, reply) in call.replies {
      _ = try code.record(reply: reply, to: operation, isDescribed: false)
    }
    return try firstFailure(among: invariants, in: world) == nil ? code.saveMemory() : nil
  }

  private func firstFailure(among checks: [Int], in world: WorldCore) throws -> ProjectFailure? {
    defer { note?.endActivity() }
    return try code.firstFailure(among: checks, in: world) { note?.beginActivity(labels[$0]) }
  }

  /// Records a reply, and returns its body for the trace.
  func record(reply: [UInt8], to operation: Int?, isDescribed: Bool) throws -> [UInt8] {
    DescribedBody(bytes: reply, text: try code.record(reply: reply, to: operation, isDescribed: isDescribed))
      .wireBytes
  }

  func answer(_ reader: inout WireReader, in world: WorldCore, into writer: inout WireWriter) throws {
    defer { note?.endActivity() }
    switch ProjectQuery(rawValue: try reader.byte()) {
    case .manifest: writer.coded(manifest)
    case .nextRequest:
      note?.beginActivity(Self.label(.workload))
      writer.coded(
        try code.nextRequest(ProjectTurn(wireBytes: reader.array()), isDescribed: world.notesSources))
    case .goals:
      let goals = manifest.checks.indices.filter { manifest.checks[$0].isGoal }
      writer.coded(try goals.compactMap { try firstFailure(among: [$0], in: world) })
    case .history:
      note?.beginActivity(Self.label(.history))
      writer.coded(try code.history())
    case .json: writer.coded(try code.json(of: reader.coded(), isReply: false))
    case nil: throw WireError.malformed(what: "an unknown request", offset: reader.offset)
    }
  }
}

extension WorldCore {
  /// A bit per node that is up; the lowest is n1's.
  var upMask: UInt64 { processes.indices.reduce(0) { processes[$1].isUp ? $0 | 1 << $1 : $0 } }
}
