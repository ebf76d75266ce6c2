/// Runs the closures of a `Project` in Swift.
final class NativeProjectCode<N: ProjectNode>: ProjectCode {
  private struct Memory: Hashable {
    let checks: [AnyHashable?]
    let replies: [N.Reply?]
  }

  private var saved: ValueInterner<Memory> = ValueInterner()
  private let project: Project<N>
  private let json: ProjectJSON
  /// Nil in a live cluster, which has no run.
  @exclusivity(unchecked) private var cluster: ProjectCluster<N>?
  @exclusivity(unchecked) private var memories: [AnyHashable?] = []

  init(_ project: Project<N>, json: ProjectJSON) {
    self.project = project
    self.json = json
  }

  func begin(_ world: WorldCore?) -> ProjectManifest {
    cluster = world.map(ProjectCluster.init)
    memories = project.checks.map { _ in nil }
    return project.manifest
  }

  func firstFailure(among checks: [Int], in world: WorldCore, willRun: (Int) -> Void) -> ProjectFailure? {
    guard let cluster else { return nil }
    cluster.upMask = world.upMask
    project.swapNodes(cluster)
    defer { project.swapNodes(cluster) }
    for index in checks {
      willRun(index)
      // A violation counts even if the check forgot to return it.
      if !project.checks[index].holds(cluster, &memories[index]) || cluster.reported != nil {
        return ProjectFailure(check: index, finding: cluster.reported.take() ?? ProjectFinding())
      }
    }
    return nil
  }

  func nextRequest(_ turn: ProjectTurn, isDescribed: Bool) -> ProjectCall? {
    guard let cluster else { return nil }
    let client = ProjectClient(
      turn, members: cluster.members, previous: cluster.operations.last { $0.client == turn.client })
    guard let request = project.makeRequest(client) else { return nil }
    cluster.operations.append(ProjectOperation(client: turn.client, node: client.node, request: request))
    return ProjectCall(
      node: client.node.number,
      body: DescribedBody(bytes: request.wireBytes, text: isDescribed ? request.words : ""))
  }

  func record(reply bytes: [UInt8], to operation: Int?, isDescribed: Bool) throws -> String {
    let reply = try N.Reply(wireBytes: bytes)
    if let operation, let cluster, cluster.operations.indices.contains(operation - 1) {
      cluster.operations[operation - 1].reply = reply
    }
    return isDescribed ? reply.words : ""
  }

  func saveMemory() -> Int {
    saved.id(of: Memory(checks: memories, replies: cluster?.operations.map(\.reply) ?? []))
  }

  func restoreMemory(_ id: Int) {
    memories = saved.values[id].checks
    for (index, reply) in saved.values[id].replies.enumerated() { cluster?.operations[index].reply = reply }
  }

  func history() -> [ProjectHistoryEntry?] {
    cluster?.operations.map { project.makeEntry($0.request, $0.reply) } ?? []
  }

  func request(fromJSON bytes: [UInt8]) -> DescribedBody {
    do {
      return DescribedBody(
        bytes: (try json.decode(N.Request.self, bytes) as? N.Request)?.wireBytes ?? [], text: "")
    } catch { return DescribedBody(bytes: [], text: "\(error)") }
  }

  func json(of bytes: [UInt8], isReply: Bool) throws -> String {
    let value: any Encodable = try isReply ? N.Reply(wireBytes: bytes) : N.Request(wireBytes: bytes)
    return String(decoding: try json.encode(value), as: UTF8.self)
  }
}
