"""How a handler acts on the world."""

import sys
from collections.abc import Callable, Iterable, Sequence
from enum import Enum
from typing import Any, Generic, TypeVar, overload

from labkit import _errors, _sources, _wire
from labkit._buffers import (
    CANCEL_TIMER,
    OUTPUT,
    PERSIST,
    RANDOM,
    REPLY,
    SEND,
    SET_TIMER,
    SOURCE,
    UPTIME,
    WALL,
    WANTS_SOURCES,
    header,
    pack_record,
    result,
)
from labkit._contract import FIELD_ERRORS, Contract
from labkit._reflection import field_names
from labkit._values import NODE_NUMBERS, NodeId, Token

Reply = TypeVar("Reply")
Output = TypeVar("Output")
_R = TypeVar("_R")
_O = TypeVar("_O")
_A = TypeVar("_A")
_B = TypeVar("_B")

_MAX_CALLERS = 24
_write = result.write


def _record_source() -> None:
    for line in _sources.callers(sys._getframe())[:_MAX_CALLERS]:
        path = line.path.encode()
        _write(pack_record(SOURCE, line.number, 0, len(path), 0) + path)


def _record(tag: int, name: bytes, body: bytes, first: int = 0, second: int = 0) -> None:
    if header[WANTS_SOURCES]:
        _record_source()
    _write(pack_record(tag, first, second, len(name), len(body)) + name + body)


def _name(function: str, name: str) -> bytes:
    if not isinstance(name, str):
        raise _errors.wrong_argument(function, "str", name)
    return name.encode()


# The enum members that have named a timer, so that `timer_fired` gets the member back.
TIMER_MEMBERS: dict[bytes, Enum] = {}


def _timer_name(function: str, name: str | Enum) -> bytes:
    if isinstance(name, str) or not isinstance(name, Enum):
        return _name(function, name)
    text = f"{type(name).__name__}.{name.name}".encode()
    TIMER_MEMBERS[text] = name
    return text


def _kind(kind: object) -> str:
    return str(kind.name if isinstance(kind, Enum) else kind)


class PartResult(Generic[Reply, Output]):
    """The replies and outputs of an embedded node's handler, in order."""

    __slots__ = ("outputs", "replies")

    def __init__(self, replies: Sequence[tuple[Reply, Token]], outputs: Sequence[Output]) -> None:
        self.replies = replies
        self.outputs = outputs

    def __repr__(self) -> str:
        return f"PartResult({self.replies!r}, {self.outputs!r})"


NO_RESULT: PartResult[Any, Any] = PartResult((), ())


class Context(Generic[Reply, Output]):
    """A node's only access to the network, its disk, time and randomness.

    Effects happen after the handler returns, in the order in which it requested them.
    The node can crash between any two.
    """

    __slots__ = ("_contract", "_part", "_write_message", "id")

    def __init__(self, node_id: NodeId, contract: Contract) -> None:
        self.id = node_id
        self._contract = contract
        self._write_message = contract.write_message
        self._part: _PartContext | None = None

    @property
    def uptime_ms(self) -> float:
        """The time since this node last started, on the monotonic clock that timers use."""
        return header[UPTIME] / 1000

    @property
    def wall_ms(self) -> float:
        """The time since 1970 on the node's wall clock, which can be wrong and can jump."""
        return header[WALL] / 1000

    def randint(self, low: int, high: int) -> int:
        """A random integer from `low` to `high`, both included."""
        if low > high:
            raise _errors.empty_range(low, high)
        # The engine seeds this linear congruential generator (Knuth's MMIX) for each handler.
        state = header[RANDOM]
        header[RANDOM] = (state * 6364136223846793005 + 1442695040888963407) & _wire.MASK
        try:
            return low + (state * (high - low + 1) >> 64)
        except TypeError:
            raise _errors.wrong_argument("randint", "(int, int)", (low, high)) from None

    def send(self, message: object, to: NodeId | Iterable[NodeId]) -> None:
        """Sends a copy of a message. It may arrive late, twice, out of order or never."""
        body = self._write_message(message)
        if isinstance(message, type) and field_names(message):
            raise _errors.class_passed("context.send", message)
        kind = getattr(message, "kind", None)
        name = (type(message).__name__ if kind is None or callable(kind) else _kind(kind)).encode()
        # Nearly every handler sends to one node, so that case avoids further calls.
        if type(to) is str and to in NODE_NUMBERS and not header[WANTS_SOURCES]:
            _write(pack_record(SEND, NODE_NUMBERS[to], 0, len(name), len(body)) + name + body)
            return
        for receiver in (to,) if isinstance(to, str) or not isinstance(to, Iterable) else to:
            if not isinstance(receiver, str) or receiver not in NODE_NUMBERS:
                raise _errors.unknown_receiver(receiver)
            _record(SEND, name, body, NODE_NUMBERS[receiver])

    def set_timer(self, name: str | Enum, after_ms: float) -> None:
        """Sets a timer that fires once. It replaces a running timer of the same name."""
        try:
            text = name.encode() if type(name) is str else _timer_name("set_timer", name)
            # A timer for the rounding error that is left of a deadline must still let time pass.
            record = pack_record(SET_TIMER, round(after_ms * 1000) or after_ms > 0, 0, len(text), 0)
        except FIELD_ERRORS:
            raise _errors.wrong_argument("set_timer", "(str, float)", (name, after_ms)) from None
        if header[WANTS_SOURCES]:
            _record_source()
        _write(record + text)

    def cancel_timer(self, name: str | Enum) -> None:
        """Cancels a timer, if it is running."""
        _record(CANCEL_TIMER, _timer_name("cancel_timer", name), b"")

    def persist(self, key: str, value: object) -> None:
        """Atomically replaces what is on disk under `key` with a copy of `value` as it is now."""
        _record(PERSIST, _name("persist(key=)", key), self._contract.write_persisted(value))

    def reply(self, reply: Reply, to: Token) -> None:
        """Replies to a client's request, in the handler that received it or in a later one."""
        if not isinstance(to, Token):
            raise _errors.wrong_argument("reply(to=)", "Token", to)
        _record(REPLY, b"", self._contract.write_reply(reply), to.client, to.operation)

    def output(self, output: Output) -> None:
        """Emits an output for the state machine and the checkers."""
        _record(OUTPUT, b"", self._contract.write_output(output))

    @overload
    def run(self, handler: "Callable[[Context[_R, _O]], object]", /) -> PartResult[_R, _O]: ...

    @overload
    def run(
        self, handler: "Callable[[_A, Context[_R, _O]], object]", first: _A, /
    ) -> PartResult[_R, _O]: ...

    @overload
    def run(
        self, handler: "Callable[[_A, _B, Context[_R, _O]], object]", first: _A, second: _B, /
    ) -> PartResult[_R, _O]: ...

    def run(self, handler: Callable[..., object], /, *arguments: object) -> PartResult[Any, Any]:
        """Calls an embedded node's handler: `context.run(self.raft.receive, message, sender)`.

        Its messages, timers and disk writes become this node's. Its replies and outputs are
        returned for you to handle.
        """
        part = self._part
        if part is None:
            part = self._part = _PartContext(self.id, self._contract)
        handler(*arguments, part)
        if not (part.replies or part.outputs):
            return NO_RESULT
        collected = PartResult(part.replies, part.outputs)
        part.replies, part.outputs = [], []
        return collected


class _PartContext(Context[Any, Any]):
    __slots__ = ("outputs", "replies")

    def __init__(self, node_id: NodeId, contract: Contract) -> None:
        super().__init__(node_id, contract)
        self.replies: list[tuple[Any, Token]] = []
        self.outputs: list[Any] = []

    def reply(self, reply: Any, to: Token) -> None:
        self.replies.append((reply, to))

    def output(self, output: Any) -> None:
        self.outputs.append(output)
