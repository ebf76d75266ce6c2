"""One replica of a group. The new owner of a shard pulls it from the old owner."""

from copy import deepcopy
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

RETRY_MS = 100


@dataclass
class Shard:
    values: dict[str, str] = field(default_factory=dict)
    # The highest sequence of an applied append, per client.
    sessions: dict[int, int] = field(default_factory=dict)


@dataclass(frozen=True)
class Move:
    shard: int
    configuration_number: int


@dataclass(frozen=True)
class PullShard:
    move: Move


@dataclass(frozen=True)
class InstallShard:
    move: Move
    data: Shard


@dataclass(frozen=True)
class DeleteShard:
    move: Move


@dataclass(frozen=True)
class ShardDeleted:
    move: Move


@dataclass
class State:
    """What the log's entries have built. It is equal on replicas that have applied the same."""

    shards: dict[int, Shard]
    applied: int = 0
    configuration: Configuration = INITIAL
    frozen: dict[Move, Shard] = field(default_factory=dict)
    # Both map a move to the old owner.
    awaited: dict[Move, int] = field(default_factory=dict)
    pending_deletions: dict[Move, int] = field(default_factory=dict)


class Replica(ReplicaNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.group: int = group_of(node_id)
        self.log: NodeId = log_of(self.group)
        own = [shard for shard, owner in enumerate(INITIAL.owners) if owner == self.group]
        self.state: State = State({shard: Shard() for shard in own})
        self.tokens: dict[tuple[int, int], Token] = {}

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        self.state = disk.get("state", self.state)
        context.set_timer("retry", RETRY_MS)

    def handle(self, request: Get | Append, token: Token, context: ExerciseContext) -> None:
        self.tokens[request.client, request.sequence] = token
        context.send(Propose(request), self.log)

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        state = self.state
        match message:
            case Committed():
                self.apply_committed(message, context)
            case Configuration() if self.can_adopt(message):
                context.send(Propose(message), self.log)
            case PullShard(move) if move in state.frozen:
                context.send(InstallShard(move, state.frozen[move]), sender)
            case InstallShard(move) if move in state.awaited:
                context.send(Propose(message), self.log)
            case DeleteShard(move) if move in state.frozen:
                context.send(Propose(message), self.log)
            case DeleteShard(move) if move.configuration_number <= state.configuration.number:
                context.send(ShardDeleted(move), sender)
            case ShardDeleted(move) if move in state.pending_deletions:
                context.send(Propose(message), self.log)

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        context.send(Query(self.state.configuration.number + 1), CONTROLLER)
        for move, old_owner in self.state.awaited.items():
            context.send(PullShard(move), replicas_of(old_owner))
        for move, old_owner in self.state.pending_deletions.items():
            context.send(DeleteShard(move), replicas_of(old_owner))
        context.set_timer("retry", RETRY_MS)

    def apply_committed(self, committed: Committed, context: ExerciseContext) -> None:
        applied_before = self.state.applied
        for index, entry in enumerate(committed.entries, committed.first):
            if index == self.state.applied + 1:
                self.apply(entry, context)
                self.state.applied = index
        if self.state.applied > applied_before:
            context.persist("state", self.state)
        context.send(Applied(self.state.applied), self.log)

    def apply(self, entry: object, context: ExerciseContext) -> None:
        state = self.state
        match entry:
            case Get() | Append():
                result = self.execute(entry)
                token = self.tokens.pop((entry.client, entry.sequence), None)
                if token is not None:
                    context.reply(result, token)
            case Configuration() if self.can_adopt(entry):
                self.adopt(entry)
            case InstallShard(move, data) if move in state.awaited:
                state.shards[move.shard] = deepcopy(data)
                state.pending_deletions[move] = state.awaited.pop(move)
            case DeleteShard(move):
                state.frozen.pop(move, None)
            case ShardDeleted(move):
                state.pending_deletions.pop(move, None)

    def execute(self, request: Get | Append) -> Value | Done | WrongGroup:
        shard = self.state.shards.get(shard_of(request.key))
        if shard is None:
            return WrongGroup()
        if isinstance(request, Get):
            return Value(shard.values.get(request.key, ""))
        if request.sequence > shard.sessions.get(request.client, -1):
            shard.values[request.key] = shard.values.get(request.key, "") + request.text
            shard.sessions[request.client] = request.sequence
        return Done()

    def can_adopt(self, configuration: Configuration) -> bool:
        is_next = configuration.number == self.state.configuration.number + 1
        return is_next and not self.state.awaited

    def adopt(self, configuration: Configuration) -> None:
        state = self.state
        for shard, new_owner in enumerate(configuration.owners):
            old_owner = state.configuration.owners[shard]
            move = Move(shard, configuration.number)
            if old_owner == self.group and new_owner != self.group:
                state.frozen[move] = state.shards.pop(shard)
            elif old_owner != self.group and new_owner == self.group:
                state.awaited[move] = old_owner
        state.configuration = configuration
