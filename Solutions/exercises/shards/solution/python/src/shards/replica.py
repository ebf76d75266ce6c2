"""One replica of a group. The old owner pushes a shard until the new owner has it."""

from dataclasses import dataclass, field

from labkit import Disk, NodeId, Token
from labkit.exercise import ExerciseContext

from shards.contract import (
    CONTROLLER,
    INITIAL,
    Append,
    Applied,
    Committed,
    Configuration,
    Done,
    Get,
    Propose,
    Query,
    ReplicaNode,
    Value,
    WrongGroup,
    group_of,
    log_of,
    replicas_of,
    shard_of,
)

TICK_MS = 100


@dataclass
class Shard:
    values: dict[str, str] = field(default_factory=dict)
    # By client, the sequence of its last append.
    sessions: dict[int, int] = field(default_factory=dict)


@dataclass(frozen=True)
class Transfer:
    """A shard as it was when the configuration `number` gave it to the group `to`."""

    number: int
    shard: int
    to: int
    data: Shard


@dataclass(frozen=True)
class Received:
    number: int
    shard: int


@dataclass
class State:
    """What the log's entries have built. It is equal on replicas that have applied the same."""

    # The shards that this group serves.
    shards: dict[int, Shard]
    applied: int = 0
    configuration: Configuration = INITIAL
    outgoing: list[Transfer] = field(default_factory=list)


class Replica(ReplicaNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.group = group_of(node_id)
        self.log = log_of(self.group)
        own = [shard for shard, owner in enumerate(INITIAL.owners) if owner == self.group]
        self.state = State({shard: Shard() for shard in own})
        self.waiting: dict[tuple[int, int], Token] = {}

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        self.state = disk.get("state", self.state)
        context.set_timer("tick", TICK_MS)

    def handle(self, request: Get | Append, token: Token, context: ExerciseContext) -> None:
        self.waiting[request.client, request.sequence] = token
        context.send(Propose(request), self.log)

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        if isinstance(message, Committed):
            self.commit(message, context)
        elif isinstance(message, Transfer) and self.has_received(message):
            context.send(Received(message.number, message.shard), sender)
        elif self.is_due(message):
            context.send(Propose(message), self.log)

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        if not self.missing():
            context.send(Query(self.state.configuration.number + 1), CONTROLLER)
        for transfer in self.state.outgoing:
            context.send(transfer, replicas_of(transfer.to))
        context.set_timer("tick", TICK_MS)

    def missing(self) -> set[int]:
        """The shards that are still on their way to this group."""
        owners = enumerate(self.state.configuration.owners)
        return {shard for shard, owner in owners if owner == self.group} - set(self.state.shards)

    def has_received(self, transfer: Transfer) -> bool:
        if transfer.number == self.state.configuration.number:
            return transfer.shard in self.state.shards
        return transfer.number < self.state.configuration.number

    def unacknowledged(self, received: Received) -> list[Transfer]:
        return [
            each for each in self.state.outgoing if Received(each.number, each.shard) != received
        ]

    def is_due(self, entry: object) -> bool:
        """Whether a step of a move fits the state now. Late and repeated ones do not."""
        number = self.state.configuration.number
        if isinstance(entry, Configuration):
            return entry.number == number + 1 and not self.missing()
        if isinstance(entry, Transfer):
            return entry.number == number and entry.shard in self.missing()
        return isinstance(entry, Received) and self.unacknowledged(entry) != self.state.outgoing

    def commit(self, committed: Committed, context: ExerciseContext) -> None:
        before = self.state.applied
        for index, entry in enumerate(committed.entries, committed.first):
            if index == self.state.applied + 1:
                self.state.applied = index
                self.apply(entry, context)
        if self.state.applied > before:
            context.persist("state", self.state)
        context.send(Applied(self.state.applied), self.log)

    def apply(self, entry: object, context: ExerciseContext) -> None:
        if isinstance(entry, Get | Append):
            reply = self.execute(entry)
            if token := self.waiting.pop((entry.client, entry.sequence), None):
                context.reply(reply, token)
        elif not self.is_due(entry):
            return
        elif isinstance(entry, Configuration):
            self.adopt(entry)
        elif isinstance(entry, Transfer):
            self.state.shards[entry.shard] = entry.data
        elif isinstance(entry, Received):
            self.state.outgoing = self.unacknowledged(entry)

    def execute(self, request: Get | Append) -> Value | Done | WrongGroup:
        shard = self.state.shards.get(shard_of(request.key))
        if shard is None:
            return WrongGroup()
        value = shard.values.get(request.key, "")
        if isinstance(request, Get):
            return Value(value)
        if request.sequence > shard.sessions.get(request.client, 0):
            shard.sessions[request.client] = request.sequence
            shard.values[request.key] = value + request.text
        return Done()

    def adopt(self, configuration: Configuration) -> None:
        self.state.configuration = configuration
        for shard, owner in enumerate(configuration.owners):
            if owner != self.group and shard in self.state.shards:
                data = self.state.shards.pop(shard)
                self.state.outgoing.append(Transfer(configuration.number, shard, owner, data))
