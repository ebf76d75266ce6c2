"""Runs your nodes in the simulator, where breakpoints work. Add your own tests here."""

from labkit import Disk, NodeId
from labkit.exercise import ExerciseContext
from labkit.testing import Cluster

from shards.contract import Append, Committed, Done, Get, Propose, ReplicaNode, Value
from shards.replica import Replica

# The first replica of group 1.
REPLICA = "n5"


class SimpleLog(ReplicaNode):
    """Stands in for the controller and the logs. It sends each entry back as committed."""

    def __init__(self) -> None:
        self.count = 0

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        pass

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        if isinstance(message, Propose):
            self.count += 1
            context.send(Committed(self.count, [message.entry]), sender)


def make_node(node_id: NodeId, members: list[NodeId]) -> Replica | SimpleLog:
    return Replica(node_id, members) if node_id == REPLICA else SimpleLog()


def test_an_append_goes_through_the_log() -> None:
    cluster = Cluster(make_node, 5)
    assert cluster.ask(Append("k0", "a", client=1, sequence=1), to=REPLICA) == Done()
    assert cluster.ask(Get("k0", client=1, sequence=2), to=REPLICA) == Value("a")
