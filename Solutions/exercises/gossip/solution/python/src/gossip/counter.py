"""Stage GC: a counter that every node can change, even alone."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext

from gossip.contract import Accepted, Add, CounterNode, Read, Total

INTERVAL_MS = 200


@dataclass(frozen=True)
class Counts:
    """By node, the sums of what it has added and subtracted. Both only grow."""

    sums: dict[NodeId, tuple[int, int]]


class Counter(CounterNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.peers = [node for node in members if node != node_id]
        self.sums = dict.fromkeys(members, (0, 0))

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        self.sums = disk.get("sums", self.sums)
        context.set_timer("gossip", INTERVAL_MS)

    def handle(self, request: Add | Read, token: Token, context: ExerciseContext) -> None:
        if isinstance(request, Read):
            context.reply(Total(sum(plus - minus for plus, minus in self.sums.values())), token)
            return
        plus, minus = self.sums[self.id]
        self.sums[self.id] = (plus + max(0, request.amount), minus + max(0, -request.amount))
        context.persist("sums", self.sums)
        context.reply(Accepted(), token)

    def receive(self, message: Counts, sender: NodeId, context: ExerciseContext) -> None:
        before = dict(self.sums)
        for node, (plus, minus) in message.sums.items():
            self.sums[node] = (max(before[node][0], plus), max(before[node][1], minus))
        if self.sums != before:
            context.persist("sums", self.sums)

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        context.send(Counts(self.sums), self.peers)
        context.set_timer("gossip", INTERVAL_MS)
