"""Stage GC: a counter that every node can change, even alone."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext

from gossip.contract import Accepted, Add, CounterNode, Read, Total  # noqa: F401


@dataclass(frozen=True)
class Counts:
    """Messages are yours: change this one, and add others."""

    added: dict[NodeId, int]


class Counter(CounterNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.peers = [node for node in members if node != node_id]

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        pass

    def handle(self, request: Add | Read, token: Token, context: ExerciseContext) -> None:
        raise NotImplementedError

    def receive(self, message: Counts, sender: NodeId, context: ExerciseContext) -> None:
        raise NotImplementedError

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        raise NotImplementedError
