"""Tests of four replicas, one of them faulty, and the client n5; add your own.

To run one stage's tests:

    pytest -k bc
"""

from labkit import NodeId, Token
from labkit.pbft import PBFTContext, PBFTMessage, PBFTNode, PBFTNumber, PBFTStatus
from labkit.testing import Cluster

from programs import replica_or_client


class SilentReplica(PBFTNode):
    """A faulty replica that sends nothing. To make one that lies, override `receive`."""

    def status(self) -> PBFTStatus:
        return PBFTStatus()

    def handle(self, request: PBFTNumber, token: Token, context: PBFTContext) -> None:
        pass

    def receive(self, message: PBFTMessage, sender: NodeId, context: PBFTContext) -> None:
        pass

    def timer_fired(self, timer: str, context: PBFTContext) -> None:
        pass


def cluster_with(faulty: dict[NodeId, PBFTNode]) -> Cluster[PBFTNode]:
    def make_node(node_id: NodeId, members: list[NodeId]) -> PBFTNode:
        return faulty[node_id] if node_id in faulty else replica_or_client(node_id, members)

    return Cluster(make_node, 5, members=4, seed=1)


def test_bc_three_replicas_execute_without_the_fourth() -> None:
    cluster = cluster_with(faulty={"n4": SilentReplica()})
    token = cluster.request(PBFTNumber(20), to="n5")
    cluster.advance(ms=100)
    for node in ["n1", "n2", "n3"]:
        executed = [(output.sequence, output.request.amount) for output in cluster.outputs[node]]
        assert executed == [(1, 20)], node
    assert cluster.replies.get(token) == PBFTNumber(20)


def test_bd_a_silent_primary_is_replaced() -> None:
    cluster = cluster_with(faulty={"n1": SilentReplica()})
    token = cluster.request(PBFTNumber(20), to="n5")
    cluster.advance(ms=5000)
    for node in ["n2", "n3", "n4"]:
        assert [output.request.amount for output in cluster.outputs[node]] == [20], node
    assert cluster.replies.get(token) == PBFTNumber(20)
