"""Pull-based counter with version vectors and per-origin logs."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext

from gossip.contract import Accepted, Add, CounterNode, Read, Total


@dataclass(frozen=True)
class Pull:
    vector: dict[NodeId, int]


@dataclass(frozen=True)
class Delta:
    suffixes: dict[NodeId, tuple[int, list[int]]]


class Counter(CounterNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        at = members.index(node_id)
        self.peers = members[at + 1 :] + members[:at]
        self.logs: dict[NodeId, list[int]] = {node: [] for node in members}

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        self.logs = disk.get("logs") or self.logs
        context.set_timer("pull", 300)

    def handle(self, request: Add | Read, token: Token, context: ExerciseContext) -> None:
        if isinstance(request, Read):
            # Merged operations become durable only when a read exposes them.
            context.persist("logs", self.logs)
            context.reply(Total(sum(map(sum, self.logs.values()))), token)
            return
        self.logs[self.id].append(request.amount)
        context.persist("logs", self.logs)
        context.reply(Accepted(), token)

    def receive(self, message: Pull | Delta, sender: NodeId, context: ExerciseContext) -> None:
        if isinstance(message, Pull):
            new = {o: (n, s) for o, n in message.vector.items() if (s := self.logs[o][n:])}
            if new:
                context.send(Delta(new), sender)
            return
        for origin, (first, values) in message.suffixes.items():
            log = self.logs[origin]
            if first <= len(log):
                log.extend(values[len(log) - first :])

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        context.send(Pull({o: len(log) for o, log in self.logs.items()}), self.peers[:1])
        self.peers = self.peers[1:] + self.peers[:1]
        context.set_timer("pull", 300)
