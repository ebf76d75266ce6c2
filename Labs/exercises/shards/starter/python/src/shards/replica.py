"""One replica of a group."""

from dataclasses import dataclass, field

from labkit import Disk, NodeId, Token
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

    def start(self, disk: Disk, context: ExerciseContext) -> None:
        pass

    def handle(self, request: Get | Append, token: Token, context: ExerciseContext) -> None:
        raise NotImplementedError

    def receive(self, message: object, sender: NodeId, context: ExerciseContext) -> None:
        raise NotImplementedError

    def timer_fired(self, timer: str, context: ExerciseContext) -> None:
        raise NotImplementedError
