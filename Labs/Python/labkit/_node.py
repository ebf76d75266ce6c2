"""The base class of all nodes, and their disk."""

from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from typing import Any, ClassVar, Generic, TypeVar

from labkit._codec import decode
from labkit._context import Context, Output, Reply
from labkit._contract import Contract
from labkit._values import NodeId, Token
from labkit._wire import Reader

Message = TypeVar("Message")
Request = TypeVar("Request")


class Disk(Mapping[str, Any]):
    """What a node persisted before it started: a read-only mapping from keys to values."""

    def __init__(self, encoded: Mapping[str, bytes] | None = None) -> None:
        self._encoded = dict(encoded or {})
        # A failure's screen names the keys that a node has looked for in vain.
        self._lookups: set[str] = set()

    def __getitem__(self, key: str) -> Any:
        self._lookups.add(str(key))
        return decode(self._encoded[key])

    def __iter__(self) -> Iterator[str]:
        return iter(sorted(self._encoded))

    def __len__(self) -> int:
        return len(self._encoded)

    def __repr__(self) -> str:
        return f"Disk({dict(self)!r})"


def read_disk(reader: Reader) -> Disk:
    """Reads the engine's keys and values, up to the end."""
    encoded = {}
    while not reader.at_end:
        key = reader.text()
        encoded[key] = reader.raw()
    return Disk(encoded)


class Node(ABC, Generic[Message, Request, Reply, Output]):
    """A node keeps all of its state in its attributes, and acts only through the context.

    `lab` creates a new instance before every start, with the node's id and the list of members.
    Handlers run one at a time and take no simulated time.
    """

    _contract: ClassVar[Contract]
    # In one of labkit's own nodes: the attribute with the student's object, which screens show.
    _shown_attribute: ClassVar[str | None] = None

    @abstractmethod
    def start(self, disk: Disk, context: Context[Reply, Output]) -> None:
        """Handles the first start and every restart."""

    @abstractmethod
    def receive(self, message: Message, sender: NodeId, context: Context[Reply, Output]) -> None:
        """Handles a message from a node."""

    @abstractmethod
    def timer_fired(self, timer: Any, context: Context[Reply, Output]) -> None:
        """Handles a timer that this node set. `timer` is its name: a str or an enum's member."""

    @abstractmethod
    def handle(self, request: Request, token: Token, context: Context[Reply, Output]) -> None:
        """Handles a client's request. Answer it with `context.reply`, now or later."""
