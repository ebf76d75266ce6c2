"""Tests in which you play a faulty node; add your own.

They use the same simulator as `lab test`, and a breakpoint in a handler works. The same seed
always produces the same run. To run one stage's tests:

    pytest -k ba
"""

from collections.abc import Callable

from labkit import Disk, NodeId, Token
from labkit.broadcast import (
    BroadcastContext,
    BroadcastId,
    BroadcastMessage,
    BroadcastNode,
    BroadcastValue,
    Echo,
    Initial,
    Ready,
)
from labkit.testing import Cluster

from agreement.echo_broadcast import EchoBroadcast
from agreement.reliable_broadcast import ReliableBroadcast

ID = BroadcastId(origin="n1", number=1)

# Each lie is a message and its receivers.
Lies = list[tuple[BroadcastMessage, list[NodeId]]]


class Liar(BroadcastNode):
    """A faulty node that sends its lies when it starts, and then stays silent."""

    def __init__(self, lies: Lies) -> None:
        self.lies = lies

    def start(self, disk: Disk, context: BroadcastContext) -> None:
        for message, receivers in self.lies:
            context.send(message, to=receivers)

    def handle(self, request: BroadcastValue, token: Token, context: BroadcastContext) -> None:
        pass

    def receive(self, message: BroadcastMessage, sender: NodeId, context: BroadcastContext) -> None:
        pass


def deliveries(
    correct: Callable[[NodeId, list[NodeId]], BroadcastNode], size: int, lies: Lies
) -> dict[NodeId, list[str]]:
    """Runs a cluster in which n1 is faulty, and returns what each correct node delivers."""

    def make_node(node_id: NodeId, members: list[NodeId]) -> BroadcastNode:
        return Liar(lies) if node_id == "n1" else correct(node_id, members)

    cluster = Cluster(make_node, size, seed=1)
    cluster.advance(ms=100)
    return {node: [output.value for output in cluster.outputs[node]] for node in cluster.ids[1:]}


def test_ba_one_liar_cannot_split_seven_nodes() -> None:
    lies: Lies = [
        (Initial(ID, "attack"), ["n2", "n3", "n4"]),
        (Echo(ID, "attack"), ["n2", "n3", "n4"]),
        (Initial(ID, "retreat"), ["n5", "n6", "n7"]),
        (Echo(ID, "retreat"), ["n5", "n6", "n7"]),
    ]
    delivered = deliveries(EchoBroadcast, 7, lies)
    different_values = {value for values in delivered.values() for value in values}
    assert len(different_values) <= 1, delivered


def test_bb_all_deliver_or_none_does() -> None:
    # n4 gets no message from the origin, and sees only two echoes.
    lies: Lies = [
        (Initial(ID, "attack"), ["n2", "n3"]),
        (Echo(ID, "attack"), ["n2", "n3"]),
        (Ready(ID, "attack"), ["n2", "n3"]),
    ]
    delivered = deliveries(ReliableBroadcast, 4, lies)
    assert delivered == {"n2": ["attack"], "n3": ["attack"], "n4": ["attack"]}
