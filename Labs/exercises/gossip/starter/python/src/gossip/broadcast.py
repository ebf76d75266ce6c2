"""Stages GA and GB: gets every value to every node."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext

from gossip.contract import Accepted, Broadcast, BroadcastNode, Delivered  # noqa: F401


@dataclass(frozen=True)
class Rumor:
    """Messages are yours: change this one, and add others."""

    value: int


class Broadcaster(BroadcastNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.peers = [node for node in members if node != node_id]
        self.known: set[int] = set()

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        pass

    def handle(self, request: Broadcast, token: Token, context: ExerciseContext) -> None:
        raise NotImplementedError

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        raise NotImplementedError

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        raise NotImplementedError
