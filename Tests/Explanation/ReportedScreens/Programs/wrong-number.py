"""One replica of a group."""

from dataclasses import dataclass, field

from labkit import NodeId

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
    frozen: dict = field(default_factory=dict)
    waiting: dict = field(default_factory=dict)


@dataclass
class Pull:
    shard: int
    number: int


@dataclass
class Data:
    shard: int
    number: int
    data: Shard


class Replica(ReplicaNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.group = group_of(node_id)
        self.log = log_of(self.group)
        own = [shard for shard, owner in enumerate(INITIAL.owners) if owner == self.group]
        self.state = State({shard: Shard() for shard in own})
        self.tokens = {}

    def start(self, disk, context):
        context.set_timer("tick", 100)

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
        elif isinstance(message, Pull):
            data = self.state.frozen.get((message.shard, message.number))
            if data:
                context.send(Data(message.shard, message.number, data), sender)
        else:
            context.send(Propose(message), self.log)

    def timer_fired(self, timer, context):
        number = self.state.configuration.number
        context.send(Query(number + 1), CONTROLLER)
        for shard, owner in self.state.waiting.items():
            context.send(Pull(shard, number), replicas_of(owner))
        context.set_timer("tick", 100)

    def apply(self, entry, context):
        state = self.state
        if isinstance(entry, Configuration):
            if entry.number == state.configuration.number + 1 and not state.waiting:
                for shard, (old, new) in enumerate(
                    zip(state.configuration.owners, entry.owners, strict=False)
                ):
                    if old == self.group != new:
                        state.frozen[shard, state.configuration.number] = state.shards.pop(shard)
                    if new == self.group != old:
                        state.waiting[shard] = old
                state.configuration = entry
        elif isinstance(entry, Data):
            if entry.shard in state.waiting and entry.number == state.configuration.number:
                state.shards[entry.shard] = entry.data
                del state.waiting[entry.shard]
        else:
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
        if shard.sessions.get(request.client, -1) < request.sequence:
            shard.sessions[request.client] = request.sequence
            shard.values[request.key] = shard.values.get(request.key, "") + request.text
        return Done()
