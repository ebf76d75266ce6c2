"""Runs your nodes in the simulator, where breakpoints work. Add your own tests here."""

from labkit.testing import Cluster

from gossip.broadcast import Broadcaster
from gossip.contract import Accepted, Broadcast, Delivered


def test_every_node_learns_the_value() -> None:
    cluster = Cluster(Broadcaster, 3)
    assert cluster.ask(Broadcast(7), to="n1") == Accepted()
    cluster.advance(ms=3000)

    for node in cluster.ids:
        assert cluster.outputs[node] == [Delivered(7)]
