"""The test that `lab next` runs for the second step of 0C."""

from labkit.cafe import Order
from labkit.testing import Cluster

from programs import server_or_client

SERVER, CLIENT = "n1", "n2"


def test_id_survives_restart() -> None:
    cluster = Cluster(server_or_client, 2, members=1)
    cluster.request(Order("tea"), to=CLIENT)
    # The order is already in flight, so it arrives, and its confirmation is lost.
    cluster.set_network(loss=1)
    cluster.advance(ms=1000)
    cluster.restart(SERVER)
    cluster.set_network(loss=0)
    cluster.advance(ms=15000)

    orders = cluster.nodes[SERVER].status().orders
    assert orders == 1, f"expected 1 order after a restart and a retry, but saw {orders}"
