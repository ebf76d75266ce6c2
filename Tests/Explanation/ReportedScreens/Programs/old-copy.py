"""One replica of a group."""

from dataclasses import dataclass, field

from labkit import Disk, NodeId
from labkit.exercise import ExerciseContext

from shards.contract import (  # noqa: F401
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


@dataclass
class Shard:
    values: dict[str, str] = field(default_factory=dict)
    sessions: dict[int, int] = field(default_factory=dict)


@dataclass
class State:
    """What the log's entries have built. It is equal on replicas that have applied the same."""

    # The shards that this group serves.
    shards: dict[int, Shard]
    applied: int = 0
    configuration: Configuration = INITIAL


class Replica(ReplicaNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.group = group_of(node_id)
        self.log = log_of(self.group)
        own = [shard for shard, owner in enumerate(INITIAL.owners) if owner == self.group]
        self.state = State({shard: Shard() for shard in own})
        self.tokens = {}

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        pass

    def handle(self, request, token, context):
        self.tokens[request.client, request.sequence] = token
        context.send(Propose(request), self.log)

    def receive(self, message, sender, context):
        if isinstance(message, Committed):
            for i, entry in enumerate(message.entries):
                if message.first + i == self.state.applied + 1:
                    self.state.applied += 1
                    self.apply(entry, context)
            context.send(Applied(self.state.applied), self.log)

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        raise NotImplementedError

    def apply(self, entry, context):
        result = self.execute(entry)
        token = self.tokens.pop((entry.client, entry.sequence), None)
        if token:
            context.reply(result, token)

    def execute(self, request):
        shard = self.state.shards.get(shard_of(request.key))
        if shard is None:
            return WrongGroup()
        if isinstance(request, Get):
            return Value(shard.values.get(request.key, ""))
        if shard.sessions.get(request.client, -1) != request.sequence:
            shard.sessions[request.client] = request.sequence
            shard.values[request.key] = shard.values.get(request.key, "") + request.text
        return Done()
