"""The controller, and each group's log. They never crash."""

from __future__ import annotations

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext, ExerciseNode

from shards.contract import (
    INITIAL,
    Applied,
    Committed,
    Configuration,
    Propose,
    Query,
    group_of,
    log_of,
)

BATCH = 16
RESEND_MS = 100


@dataclass(frozen=True)
class Assign:
    """The operator's request for the next configuration."""

    owners: tuple[int, ...]


class Controller(ExerciseNode, requests={Assign: Configuration}, messages=[Query, Configuration]):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.members = members

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        self.configurations = [INITIAL]

    def handle(self, request: Assign, token: Token, context: ExerciseContext) -> None:
        self.configurations.append(Configuration(len(self.configurations), request.owners))
        context.reply(self.configurations[-1], token)
        context.send(self.configurations[-1], self.members)

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        if isinstance(message, Query) and 0 <= message.number < len(self.configurations):
            context.send(self.configurations[message.number], sender)


@dataclass(frozen=True)
class LosesProposal:
    """The log's faults are outputs, so that screens and diagrams show them."""


@dataclass(frozen=True)
class DelaysProposal:
    ms: int


@dataclass(frozen=True)
class RepeatsProposal:
    after_ms: int


class Log(
    ExerciseNode,
    messages=[Propose, Committed, Applied],
    outputs=[LosesProposal, DelaysProposal, RepeatsProposal],
):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.applied = {node: 0 for node in members if log_of(group_of(node)) == node_id}

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        self.entries: list[bytes] = []
        # By the name of its timer.
        self.late: dict[str, bytes] = {}

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        if sender not in self.applied:
            return
        if isinstance(message, Propose):
            self.propose(message.entry, context)
        elif isinstance(message, Applied) and self.applied[sender] < message.index:
            has_backlog = self.applied[sender] + BATCH < len(self.entries)
            self.applied[sender] = min(message.index, len(self.entries))
            if has_backlog:
                self.send_entries([sender], context)

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        if timer in self.late:
            self.entries.append(self.late[timer])
        self.send_entries(list(self.applied), context)

    def propose(self, entry: bytes, context: ExerciseContext) -> None:
        percent = context.randint(1, 100)
        is_lost, is_delayed, is_repeated = percent <= 6, 6 < percent <= 14, 14 < percent <= 26
        if is_lost:
            return context.output(LosesProposal())
        if is_delayed or is_repeated:
            timer = f"late {len(self.late) + 1}"
            ms = context.randint(1, 2000 if percent % 2 else 200)
            self.late[timer] = entry
            context.set_timer(timer, ms)
            context.output(DelaysProposal(ms) if is_delayed else RepeatsProposal(ms))
        if not is_delayed:
            self.entries.append(entry)
            self.send_entries(list(self.applied), context)

    def send_entries(self, replicas: list[NodeId], context: ExerciseContext) -> None:
        behind = [node for node in replicas if self.applied[node] < len(self.entries)]
        for node in behind:
            index = self.applied[node]
            context.send(Committed(index + 1, self.entries[index : index + BATCH]), node)
        if behind:
            context.set_timer("resend", RESEND_MS)
