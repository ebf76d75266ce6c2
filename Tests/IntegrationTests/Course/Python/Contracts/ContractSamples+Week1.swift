import LabKit

extension ContractSamples {
  static func week1() throws -> ContractSamples {
    var samples = ContractSamples(module: "raft")
    samples.add(
      "RaftRequest",
      [
        (RaftRequest.propose(Command(id: .max, payload: [97])), "Command(2**64 - 1, b'a')"),
        (.administer(.add(2)), "AddMember('n2')"), (.administer(.remove(64)), "RemoveMember('n64')"),
        (.administer(.transfer(to: 1)), "TransferLeadership('n1')"),
      ])
    samples.add(
      "RaftReply",
      [
        (RaftReply.accepted(index: 64, term: 63), "Accepted(64, 63)"), (.notLeader(hint: nil), "NotLeader()"),
        (.notLeader(hint: 3), "NotLeader('n3')"), (.refused, "Refused()"),
      ])
    samples.add(
      "RaftOutput",
      [
        (RaftOutput.applied(index: 9_000, term: 2, command: nil), "Applied(9000, 2, None)"),
        (.applied(index: 1, term: 2, command: Command(id: 128)), "Applied(1, 2, Command(128))"),
        (
          .applied(index: 1, term: 2, command: Command(id: 5, payload: [97])),
          "Applied(1, 2, Command(5, b'a'))"
        ),
        (.restored(index: 3, snapshot: [97]), "Restored(3, b'a')"),
      ])
    samples.module = "keyvalue"
    let operations: [(KeyValueOperation, String)] = [
      (.get("k"), "Get('k')"), (.put("k", "v"), "Put('k', 'v')"), (.append("k", "v"), "Append('k', 'v')"),
      (.delete("k"), "Delete('k')"),
      (.compareAndSet("k", expected: nil, new: "v"), "CompareAndSet('k', None, 'v')"),
      (.compareAndSet("k", expected: "", new: "v"), "CompareAndSet('k', '', 'v')"),
    ]
    samples.add(
      "KeyValueRequest",
      operations.map {
        (KeyValueRequest(session: 300, sequence: 2, operation: $0), "KeyValueRequest(300, 2, \($1))")
      })
    samples.add(
      "KeyValueReply",
      [
        (KeyValueReply.value(nil), "Value(None)"), (.value(""), "Value('')"), (.done, "Done()"),
        (.swapped(true), "Swapped(True)"), (.swapped(false), "Swapped(False)"),
        (.notLeader(hint: 2), "NotLeader('n2')"), (.unknown, "Unknown()"), (.stale, "Stale()"),
      ])
    return samples
  }
}
