"""Runs your nodes in lab's simulator from your own tests."""

import weakref
from collections.abc import Callable, Iterable
from copy import deepcopy
from typing import Any, Generic, NamedTuple, TypeVar

from labkit import _wire
from labkit._context import Context
from labkit._contract import PROVIDED, Contract, Provided
from labkit._host import engine
from labkit._host.nodes import Host
from labkit._node import Node
from labkit._schema import Codec
from labkit._values import MAX_NODES, NODE_NAMES, NODE_NUMBERS, NodeId, Token

__all__ = ["Cluster", "Sent"]
# pytest leaves these frames out of a traceback.
__tracebackhide__ = True

N = TypeVar("N", bound=Node[Any, Any, Any, Any])

_BOOT, _CRASH, _PAUSE, _RESUME, _SET_LINK, _CUT, _SET_CLOCK, _REQUEST = 1, 2, 4, 5, 6, 7, 8, 9


def _command(tag: int, *numbers: int) -> bytes:
    return bytes([tag]) + b"".join(map(_wire.integer, numbers))


class Sent(NamedTuple):
    """A message that one of your nodes sent."""

    message: Any
    sender: NodeId
    receiver: NodeId


class _TestHost(Host):
    def __init__(
        self, make: Callable[[NodeId, list[NodeId]], object], provided: tuple[Provided, ...]
    ) -> None:
        super().__init__()
        self._make = make
        self._provided = provided
        self.error: BaseException | None = None
        self.replies: dict[Token, Any] = {}
        self.outputs: dict[NodeId, list[Any]] = {
            NODE_NAMES[n + 1]: [] for n in range(len(provided))
        }
        self.sent: list[Sent] = []

    def write_request(self, number: int, request: object) -> bytes:
        if number > len(self._provided):
            return self.nodes[number][2].write_request(request)
        if self._provided[number - 1].request is None:
            raise ValueError(f"the provided node n{number} takes no requests")
        return Codec(self._provided[number - 1].request, "request").write(request)

    def observe(self, number: int, token: Token | None, body: bytes) -> None:
        _, reply, output = self._provided[number - 1]
        if token and reply:
            self.replies.setdefault(token, Codec(reply, "").read(body))
        elif not token and output:
            self.outputs[NODE_NAMES[number]].append(Codec(output, "").read(body))

    def make_node(self, program: str, node_id: NodeId, members: list[NodeId]) -> object:
        return self._make(node_id, members)

    def make_context(self, node_id: NodeId, contract: Contract) -> Context[Any, Any]:
        self.outputs[node_id] = []
        return _RecordingContext(node_id, contract, self)

    def answer(self, operation: int, number: int, first: int, second: int, body: bytes) -> bool:
        return self.error is None and super().answer(operation, number, first, second, body)

    def fail(self, error: BaseException) -> None:
        self.error = error


class _RecordingContext(Context[Any, Any]):
    def __init__(self, node_id: NodeId, contract: Contract, host: _TestHost) -> None:
        super().__init__(node_id, contract)
        self._host = host

    def send(self, message: object, to: NodeId | Iterable[NodeId]) -> None:
        receivers = [to] if isinstance(to, str) or not isinstance(to, Iterable) else list(to)
        super().send(message, receivers)
        self._host.sent += [Sent(deepcopy(message), self.id, each) for each in receivers]

    def reply(self, reply: Any, to: Token) -> None:
        super().reply(reply, to)
        self._host.replies.setdefault(to, deepcopy(reply))

    def output(self, output: Any) -> None:
        super().output(output)
        self._host.outputs[self.id].append(deepcopy(output))


class Cluster(Generic[N]):
    """Nodes that start at the same instant. The same seed always gives the same run.

    `make` is your node's class, or a function of a node's id and the members.
    The members are the first `members` nodes; by default, all of them. From week 3 on, `program`
    names a key of `PROGRAMS`. Its provided nodes come first, and `ids` lists only yours.
    """

    def __init__(
        self,
        make: Callable[[NodeId, list[NodeId]], N],
        size: int,
        *,
        seed: int = 1,
        members: int | None = None,
        program: str | None = None,
    ) -> None:
        if program is not None and program not in PROVIDED:
            known = ", ".join(sorted(PROVIDED)) or "none"
            raise ValueError(f"{program!r} has no provided nodes. These programs do: {known}")
        provided = PROVIDED[program] if program else ()
        members, count = size if members is None else members, len(provided) + size
        if not 1 <= members <= size <= count <= MAX_NODES:
            raise ValueError(f"a cluster has 1 to {MAX_NODES} nodes, and 1 to `size` members")
        self._all: list[NodeId] = list(NODE_NAMES[1 : count + 1])
        self.ids: list[NodeId] = self._all[len(provided) :]
        self._host = _TestHost(make, provided)
        self._down: set[NodeId] = set()
        self._now = 0
        self._requests = 0
        library = engine.library()
        self._world = library.lab_open_world(seed, count, members, (program or "").encode())
        weakref.finalize(self, library.lab_close_world, self._world)
        self._run(*(_command(_BOOT, self._number(node)) for node in self._all))

    @property
    def now_ms(self) -> float:
        """The simulated time since the cluster was created."""
        return self._now / 1000

    @property
    def nodes(self) -> dict[NodeId, N]:
        """The nodes that are up, so that you can inspect their attributes."""
        up = [node for node in self.ids if node not in self._down]
        return {node: self._host.nodes[self._number(node)][0] for node in up}

    @property
    def replies(self) -> dict[Token, Any]:
        """The first reply to each request that has one."""
        return self._host.replies

    @property
    def outputs(self) -> dict[NodeId, list[Any]]:
        """Each node's outputs since it last started, and all of a provided node's."""
        return self._host.outputs

    @property
    def sent(self) -> list[Sent]:
        """Every message that your nodes have sent, oldest first."""
        return self._host.sent

    def advance(self, ms: float) -> None:
        """Lets simulated time pass. An exception in a handler is raised here."""
        if ms < 0:
            raise ValueError("time cannot go back")
        self._now += round(ms * 1000)
        self._run()

    def request(self, request: object, to: NodeId) -> Token:
        """Hands a client's request to a node now, and returns its key in `replies`."""
        number = self._number(to)
        body = self._host.write_request(number, request)
        self._requests += 1
        self._run(_command(_REQUEST, number, 1, self._requests, self._now) + _wire.raw(body))
        return Token(1, self._requests)

    def ask(self, request: object, to: NodeId, within_ms: float = 1000) -> Any:
        """Sends a request and lets time pass until its reply, or returns None after `within_ms`."""
        token, end = self.request(request, to), self.now_ms + within_ms
        while token not in self.replies and self.now_ms < end:
            self.advance(1)
        return self.replies.get(token)

    def crash(self, node: NodeId) -> None:
        """Crashes a node. It loses its memory and keeps what it persisted."""
        self._run(_command(_CRASH, self._number(node)))
        self._down.add(node)

    def restart(self, node: NodeId) -> None:
        """Starts a node from its disk, after crashing it if it is up."""
        self._run(_command(_CRASH, self._number(node)), _command(_BOOT, self._number(node)))
        self._down.discard(node)

    def pause(self, node: NodeId) -> None:
        """Pauses a node's process. Its messages, requests and timers wait until `resume`."""
        self._run(_command(_PAUSE, self._number(node)))

    def resume(self, node: NodeId) -> None:
        """Lets a paused node continue."""
        self._run(_command(_RESUME, self._number(node)))

    def set_wall_clock(self, node: NodeId, offset_ms: float) -> None:
        """Sets a node's wall clock ahead of the true time, or behind it with a negative offset."""
        self._run(_command(_SET_CLOCK, self._number(node), 0, round(offset_ms * 1000)))

    def partition(self, *nodes: NodeId) -> None:
        """Separates these nodes from the others. It replaces an earlier partition."""
        side = {self._number(node) for node in nodes}
        self._run(*(_command(_CUT, a, b, (a in side) != (b in side)) for a, b in self._links()))

    def heal(self) -> None:
        """Ends the partition."""
        self.partition()

    def set_network(
        self, *, delay_ms: tuple[float, float] = (1, 10), loss: float = 0, duplication: float = 0
    ) -> None:
        """Sets every link's range of delays, and its probabilities of loss and duplication."""
        if not (0 <= delay_ms[0] <= delay_ms[1] and 0 <= loss <= 1 and 0 <= duplication <= 1):
            raise ValueError("delay_ms is (minimum, maximum), and a probability is from 0 to 1")
        delays = [round(delay * 1000) for delay in delay_ms]
        chances = [round(chance * 1_000_000) for chance in (loss, duplication)]
        self._run(*(_command(_SET_LINK, a, b, *delays, *chances, 0, 0) for a, b in self._links()))

    def _links(self) -> list[tuple[int, int]]:
        numbers = range(1, len(self._all) + 1)
        return [(a, b) for a in numbers for b in numbers if a != b]

    def _number(self, node: NodeId) -> int:
        if node not in self._all:
            raise ValueError(f"there is no node {node!r}; the nodes are {', '.join(self._all)}")
        return NODE_NUMBERS[node]

    def _run(self, *commands: bytes) -> None:
        data = b"".join(commands)
        engine.connect(self._host.answer)
        end = engine.library().lab_advance_world(self._world, data, len(data), self._now)
        if self._host.error is not None:
            raise self._host.error
        if end != 0:
            raise RuntimeError("the nodes keep sending messages or firing timers without end")
