import Agreement
@_spi(Adversary) import LabKit
import Testing

struct PBFTFirstSteps {
  /// n5 is a client that is not part of this world. The faulty node passes its request on.
  let request = PBFT.Request(client: 5, timestamp: 1, amount: 20)

  @Test func threeReplicasExecuteWithoutTheFourth() throws {
    let cluster = try Cluster<PBFTReplica>(size: 4, faulty: [4])
    try cluster.tell(4, .send(.request(Signed(request, by: 5)), to: [1, 2, 3]))
    try cluster.advance(milliseconds: 100)
    for node in 1...3 { #expect(cluster.outputs[node] == [PBFTExecution(request, sequence: 1)]) }
  }

  @Test func silentPrimaryIsReplaced() throws {
    let cluster = try Cluster<PBFTReplica>(size: 4, faulty: [1])
    try cluster.tell(1, .send(.request(Signed(request, by: 5)), to: [2, 3, 4]))
    try cluster.advance(milliseconds: 5_000)
    for node in 2...4 { #expect(cluster.outputs[node]?.map(\.request) == [request]) }
  }
}
