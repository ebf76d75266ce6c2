"""Runs your nodes in the simulator, where breakpoints work. Add your own tests here."""

from labkit import NodeId
from labkit.testing import Cluster

from paxos.acceptor import Acceptor
from paxos.contract import PROPOSERS, Chosen, Propose
from paxos.proposer import Proposer


def make_node(node_id: NodeId, members: list[NodeId]) -> Proposer | Acceptor:
    kind = Proposer if node_id in PROPOSERS else Acceptor
    return kind(node_id, members)


def test_the_first_value_stays_chosen() -> None:
    cluster = Cluster(make_node, 6)
    assert cluster.ask(Propose("red"), to="n1", within_ms=3000) == Chosen("red")
    assert cluster.ask(Propose("blue"), to="n2", within_ms=3000) == Chosen("red")
