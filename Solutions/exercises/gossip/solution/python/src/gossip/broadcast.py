"""Stages GA and GB: gets every value to every node."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext

from gossip.contract import Accepted, Broadcast, BroadcastNode, Delivered

INTERVAL_MS = 100


@dataclass(frozen=True)
class Push:
    values: list[int]


@dataclass(frozen=True)
class Missing:
    values: list[int]


class Broadcaster(BroadcastNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.peers = [node for node in members if node != node_id]
        self.known: set[int] = set()

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        context.set_timer("gossip", INTERVAL_MS)

    def handle(self, request: Broadcast, token: Token, context: ExerciseContext) -> None:
        self.learn([request.value], context)
        context.reply(Accepted(), token)

    def receive(self, message: Push | Missing, sender: NodeId, context: ExerciseContext) -> None:
        self.learn(message.values, context)
        if isinstance(message, Push) and (missing := self.known.difference(message.values)):
            context.send(Missing(sorted(missing)), sender)

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        peer = self.peers[context.randint(0, len(self.peers) - 1)]
        context.send(Push(sorted(self.known)), peer)
        context.set_timer("gossip", INTERVAL_MS)

    def learn(self, values: list[int], context: ExerciseContext) -> None:
        for value in values:
            if value not in self.known:
                self.known.add(value)
                context.output(Delivered(value))
