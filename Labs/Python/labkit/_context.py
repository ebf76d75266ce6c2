"""How a handler acts on the world."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import is_dataclass
from enum import Enum
from functools import partial
from typing import Any, Generic, TypeVar, overload

from labkit import _errors, _native
from labkit._buffers import CANCEL_TIMER, OUTPUT, PERSIST, REPLY, SEND, SET_TIMER
from labkit._contract import FIELD_ERRORS, Contract
from labkit._native import next_random, write_effect
from labkit._reflection import field_names
from labkit._values import NODE_NUMBERS, NodeId, Token

Reply = TypeVar("Reply")
Output = TypeVar("Output")
_R = TypeVar("_R")
_O = TypeVar("_O")
_A = TypeVar("_A")
_B = TypeVar("_B")

# The enum members that have named a timer, so that `timer_fired` gets the member back.
TIMER_MEMBERS: dict[bytes, Enum] = {}


def _timer_name(function: str, name: str | Enum) -> str:
    if isinstance(name, str):
        return name
    if not isinstance(name, Enum):
        raise _errors.wrong_argument(function, "str", name)
    text = f"{type(name).__name__}.{name.name}"
    TIMER_MEMBERS[text.encode()] = name
    return text


# The classes whose instances cannot have a `kind`, with their names.
_FIXED_KINDS: dict[type, str] = {}
_KIND_FIELDS = ("kind", "type")
# A dict has no class to be named after.
_KIND_KEYS = ("msg_type", "message_type", "rpc", "method", "operation", "op")
# Classes whose names say nothing, and the fields in which they carry the actual message.
_ENVELOPE_NAMES = {"dict", "envelope", "message", "msg", "packet", "rpc", "raftmessage", "wrapper"}
_PAYLOAD_FIELDS = ("payload", "body", "message", "msg", "content", "data")


def _kind_of(message: Any, depth: int = 0) -> str:
    """What traces call a message."""
    own = type(message)
    if isinstance(message, type) and field_names(message):
        raise _errors.class_passed("context.send", message)
    if own is tuple and isinstance(first := next(iter(message), None), (str, Enum)):
        return first.name if isinstance(first, Enum) else first
    fields = message.get if isinstance(message, dict) else partial(getattr, message)
    for name in _KIND_FIELDS:
        kind = fields(name, None)
        if kind is not None and not callable(kind):
            return str(kind.name if isinstance(kind, Enum) else kind)
    for name in _KIND_KEYS if own is dict else ():
        if isinstance(kind := message.get(name), str) and kind.replace("_", "").isalpha():
            return kind
    is_envelope = own.__name__.lower() in _ENVELOPE_NAMES
    for name in _PAYLOAD_FIELDS if is_envelope and depth < 2 else ():
        payload = fields(name, None)
        if isinstance(payload, dict) or is_dataclass(type(payload)):
            return _kind_of(payload, depth + 1)
    may_vary = is_envelope or own is tuple or own.__dictoffset__
    if not (may_vary or any(hasattr(own, name) for name in (*_KIND_FIELDS, "__getattr__"))):
        _FIXED_KINDS[own] = own.__name__
    return own.__name__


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
        return _native.uptime_ms()

    @property
    def wall_ms(self) -> float:
        """The time since 1970 on the node's wall clock, which can be wrong and can jump."""
        return _native.wall_ms()

    def randint(self, low: int, high: int) -> int:
        """A random integer from `low` to `high`, both included."""
        if low > high:
            raise _errors.empty_range(low, high)
        try:
            return low + (next_random() * (high - low + 1) >> 64)
        except TypeError:
            raise _errors.wrong_argument("randint", "(int, int)", (low, high)) from None

    def send(self, message: object, to: NodeId | Iterable[NodeId]) -> None:
        """Sends a copy of a message. It may arrive late, twice, out of order or never."""
        write = self._write_message
        body = write(message)
        name = _FIXED_KINDS.get(type(message)) or _kind_of(message)
        # Nearly every handler sends to one node, so that case avoids further calls.
        if type(to) is str and to in NODE_NUMBERS:
            write_effect(SEND, name, body, NODE_NUMBERS[to], 0)
            return
        for receiver in (to,) if isinstance(to, str) or not isinstance(to, Iterable) else to:
            if not isinstance(receiver, str) or receiver not in NODE_NUMBERS:
                raise _errors.unknown_receiver(receiver)
            write_effect(SEND, name, body, NODE_NUMBERS[receiver], 0)

    def set_timer(self, name: str | Enum, after_ms: float) -> None:
        """Sets a timer that fires once. It replaces a running timer of the same name."""
        try:
            text = name if type(name) is str else _timer_name("set_timer", name)
            delay = after_ms * 1000
            if type(delay) is not int:
                # A timer for the rounding error that is left of a deadline must let time pass.
                delay = round(delay) or after_ms > 0
            write_effect(SET_TIMER, text, b"", delay, 0)
        except FIELD_ERRORS:
            raise _errors.wrong_argument("set_timer", "(str, float)", (name, after_ms)) from None

    def cancel_timer(self, name: str | Enum) -> None:
        """Cancels a timer, if it is running."""
        write_effect(CANCEL_TIMER, _timer_name("cancel_timer", name), b"", 0, 0)

    def persist(self, key: str, value: object) -> None:
        """Atomically replaces what is on disk under `key` with a copy of `value` as it is now."""
        if not isinstance(key, str):
            raise _errors.wrong_argument("persist(key=)", "str", key)
        write_effect(PERSIST, key, self._contract.write_persisted(value), 0, 0)

    def reply(self, reply: Reply, to: Token) -> None:
        """Replies to a client's request, in the handler that received it or in a later one."""
        if not isinstance(to, Token):
            raise _errors.wrong_argument("reply(to=)", "Token", to)
        write_effect(REPLY, "", self._contract.write_reply(reply), to.client, to.operation)

    def output(self, output: Output) -> None:
        """Emits an output for the state machine and the checkers."""
        write_effect(OUTPUT, "", self._contract.write_output(output), 0, 0)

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
