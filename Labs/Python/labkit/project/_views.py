"""What a project's workload and checks see."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any, Generic, Literal, TypeVar

from labkit import _errors, _native, _wire
from labkit._host import engine
from labkit._node import Disk, read_disk
from labkit._values import NODE_NUMBERS, NodeId

N = TypeVar("N")
_T = TypeVar("_T")


def node_number(function: str, node: NodeId) -> int:
    """The number in a node's id. Raises for anything else."""
    if not isinstance(node, str) or node not in NODE_NUMBERS:
        raise _errors.wrong_argument(function, "NodeId ('n1')", node)
    return NODE_NUMBERS[node]


@dataclass(slots=True)
class Operation:
    """A client's request. `reply` is None until the node replies."""

    client: int
    node: NodeId
    request: Any
    reply: Any = None


class Cluster(Generic[N]):
    """All nodes at one instant, and what the clients have done. Do not change any of it."""

    def __init__(self, members: list[NodeId]) -> None:
        self.members = members
        self.operations: list[Operation] = []
        self.now_ms = 0.0
        self._running: dict[NodeId, N] = {}
        self._reported: tuple[str, list[int], _wire.Maybe] | None = None

    @property
    def nodes(self) -> list[N]:
        """The nodes that are up, in the order of their ids."""
        return list(self._running.values())

    def __getitem__(self, node: NodeId) -> N | None:
        """A node; None if it is down."""
        found = self._running.get(node)
        if found is None:
            node_number("cluster[]", node)
        return found

    def disk(self, node: NodeId) -> Disk:
        """What a node has persisted, whether it is up or down."""
        reader = _wire.Reader(engine.read_node(node_number("disk", node)) or b"\0")
        reader.integer()
        return read_disk(reader)

    def uptime_ms(self, node: NodeId) -> float | None:
        """What the node's `context.uptime_ms` reads now; None if it is down."""
        if self[node] is None:
            return None
        return _wire.Reader(engine.read_node(NODE_NUMBERS[node])).integer() / 1000

    def violation(
        self, message: str, nodes: Iterable[NodeId] = (), about: object = None
    ) -> Literal[False]:
        """Fails the check with an explanation: `return cluster.violation("...")`.

        `nodes` are those involved, the wrong or stuck one first. `about` is a key or an id,
        whose events the failure screen prefers.
        """
        listed = [nodes] if isinstance(nodes, str) else nodes
        self._reported = self._reported or (
            str(message),
            [node_number("violation(nodes=)", node) for node in listed],
            _wire.Maybe(None if about is None else str(about)),
        )
        return False


class RandomChoices:
    """Choices that depend only on a seed."""

    __slots__ = ("_seed",)

    _seed: int

    def randint(self, low: int, high: int) -> int:
        """A random integer from `low` to `high`, both included."""
        if low > high:
            raise _errors.empty_range(low, high)
        self._seed = (self._seed + _wire.GOLDEN) & _wire.MASK
        return low + (_native.finalize(self._seed) * (high - low + 1) >> 64)

    def choice(self, elements: Sequence[_T]) -> _T:
        """A random element of a sequence, which must not be empty."""
        return elements[self.randint(0, len(elements) - 1)]


@dataclass(slots=True)
class Client(RandomChoices):
    """A client that is about to send a request. The workload may change `node`, the target."""

    scenario: str
    id: int
    unique: int
    node: NodeId
    _seed: int
    is_final: bool
    members: list[NodeId]
    previous: Operation | None
