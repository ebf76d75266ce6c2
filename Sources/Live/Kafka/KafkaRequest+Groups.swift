/// Requests about the members of consumer groups.
extension KafkaRequest {
  mutating func joinGroup() async throws {
    let (group, session) = (try input.string(), try input.integer(Int32.self))
    let rebalance = version >= 1 ? try input.integer(Int32.self) : session
    var member = try input.string()
    let (protocolType, strategies) = (try input.string(), try namedBytes())
    if version >= 2 { output.throttleTime() }
    var joined = GroupMembership.Joined(generation: -1, strategy: "", leader: "", members: [])
    do {
      let applicant = try GroupApplicant(
        client: client, sessionTimeout: .milliseconds(session), rebalanceTimeout: .milliseconds(rebalance),
        protocolType: protocolType, strategies: strategies)
      member = try broker.groups.update(group) { try $0.membership.join(applicant, as: member) }.get()
      joined = try await broker.groups.wait(in: group) { try $0.membership.joinResult(for: member) }
      output.error(nil)
    } catch { output.error(error) }
    output.int32(joined.generation)
    for text in [joined.strategy, joined.leader, member] { output.string(text) }
    output.array(joined.members) { output, member in
      output.string(member.id)
      output.bytes(member.metadata)
    }
  }

  mutating func syncGroup() async throws {
    let (group, generation, member) = try groupMember()
    let assignments = Dictionary(try namedBytes()) { _, last in last }
    if version >= 1 { output.throttleTime() }
    var assignment: [UInt8] = []
    do {
      assignment = try await broker.groups.wait(in: group) {
        try $0.membership.sync(member, generation: generation, assignments: assignments)
      }
      output.error(nil)
    } catch { output.error(error) }
    output.bytes(assignment)
  }

  mutating func heartbeat() throws {
    let (group, generation, member) = try groupMember()
    if version >= 1 { output.throttleTime() }
    output.error(
      broker.groups.update(group) { try $0.membership.heartbeat(member, generation: generation) }.error)
  }

  mutating func leaveGroup() throws {
    let (group, member) = (try input.string(), try input.string())
    if version >= 1 { output.throttleTime() }
    output.error(broker.groups.update(group) { try $0.membership.leave(member) }.error)
  }

  mutating func listGroups() {
    let groups = broker.groups.all
    if version >= 1 { output.throttleTime() }
    output.error(nil)
    output.array((log.groups + groups.keys).sorted()) { output, name in
      output.string(name)
      output.string((groups[name]?.membership ?? GroupMembership()).protocolType)
    }
  }

  mutating func describeGroups() throws {
    // Repeating a large group's name must not multiply the response.
    var seen: Set<String> = []
    let names = (try input.array { try $0.string() } ?? []).filter { seen.insert($0).inserted }
    let groups = broker.groups.all
    if version >= 1 { output.throttleTime() }
    output.array(names) { [log] output, name in
      let group = groups[name]?.membership ?? GroupMembership()
      let state = groups[name] != nil || log.groups.contains(name) ? group.phase.rawValue : "Dead"
      output.error(nil)
      for text in [name, state, group.protocolType, group.strategy] { output.string(text) }
      output.array(group.members) { output, member in
        for text in [member.id, member.applicant.client, "/" + KafkaServer.host] { output.string(text) }
        output.bytes(member.applicant.metadata(for: group.strategy) ?? [])
        output.bytes(member.assignment)
      }
    }
  }

  /// Reads the fields with which a member identifies itself.
  mutating func groupMember() throws -> (group: String, generation: Int, member: String) {
    (try input.string(), try input.integer(Int32.self), try input.string())
  }

  /// The bytes are copied, because a slice would keep the whole request in memory.
  private mutating func namedBytes() throws -> [(String, [UInt8])] {
    try input.array { (try $0.string(), Array(try $0.bytes().readableBytesView)) } ?? []
  }
}
