"""Runs your nodes in the simulator, where breakpoints work. Add your own tests here."""

from labkit import Disk, NodeId
from labkit.exercise import ExerciseContext
from labkit.testing import Cluster

from mapreduce.contract import COORDINATOR, STORE, Accepted, Read, Submit, WorkerNode, input_name
from mapreduce.coordinator import Coordinator
from mapreduce.worker import Worker


class SilentStore(WorkerNode):
    """Stands in for the store, and never answers."""

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        pass

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        pass


def make_node(node_id: NodeId, members: list[NodeId]) -> SilentStore | Coordinator | Worker:
    if node_id == STORE:
        return SilentStore()
    kind = Coordinator if node_id == COORDINATOR else Worker
    return kind(node_id, members[1:])


def test_a_worker_reads_the_input() -> None:
    cluster = Cluster(make_node, 3)
    assert cluster.ask(Submit(job=1, maps=1, reduces=1), to=COORDINATOR) == Accepted()
    cluster.advance(ms=1000)

    to_store = [sent.message for sent in cluster.sent if sent.receiver == STORE]
    assert Read([input_name(1, 0)]) in to_store
