"""Runs your client and server in the simulator, as `lab test` does. Breakpoints work here."""

from labkit.cafe import Confirmed, Echo, Echoed, Order
from labkit.testing import Cluster

from programs import server_or_client

SERVER, CLIENT = "n1", "n2"


def test_server_echoes() -> None:
    cluster = Cluster(server_or_client, 2, members=1)
    token = cluster.request(Echo("hi"), to=CLIENT)
    cluster.advance(ms=1000)

    assert cluster.replies.get(token) == Echoed("hi")
    assert cluster.nodes[CLIENT].status().pending == 0


def test_lost_confirmation_orders_once() -> None:
    cluster = Cluster(server_or_client, 2, members=1)
    token = cluster.request(Order("tea"), to=CLIENT)
    # The order is already in flight, so it arrives, and its confirmation is lost.
    cluster.set_network(loss=1)
    cluster.advance(ms=1000)
    assert cluster.nodes[SERVER].status().orders == 1
    assert token not in cluster.replies

    cluster.set_network(loss=0)
    cluster.advance(ms=4000)
    assert cluster.nodes[SERVER].status().orders == 1
    assert cluster.replies.get(token) == Confirmed(1)
    assert cluster.nodes[CLIENT].status().pending == 0
