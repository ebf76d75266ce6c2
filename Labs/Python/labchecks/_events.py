"""What the workload and the checks see of a run."""

from dataclasses import dataclass
from typing import Any, TypeAlias

from labchecks._choices import Choices
from labkit import NodeId


@dataclass(slots=True)
class Operation:
    """A request. `reply` and `replied_ms` are None until the node replies."""

    client: int
    node: NodeId
    request: Any
    sent_ms: float
    reply: Any = None
    replied_ms: float | None = None


@dataclass(slots=True)
class Output:
    """What a node has passed to `context.output`."""

    node: NodeId
    value: Any
    time_ms: float


Event: TypeAlias = Operation | Output
"""What an invariant is called for: an operation that has just got its reply, or an output."""


@dataclass(slots=True)
class Client(Choices):
    """A client that is about to send a request. The workload may change `node`, the target."""

    id: int
    unique: int
    node: NodeId
    _seed: int
    previous: Operation | None
    _run_seed: int = 0
