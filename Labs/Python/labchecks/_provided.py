"""Runs a provided node's handlers, with the frames of `lab read node-protocol`."""

from collections.abc import Iterable
from enum import Enum
from struct import Struct
from typing import Any

from labkit import Context, NodeId, Token, encode
from labkit._context import TIMER_MEMBERS, _timer_name
from labkit._node import read_disk
from labkit._values import NODE_NAMES
from labkit._wire import Reader, integer, raw, text, unsigned
from labkit.exercise._node import Codecs
from labkit.project._project import _listed
from labkit.project._views import RandomChoices, node_number

# The frame's tag, the two clocks, the random seed, and the kind of event.
_HEADER = Struct("<xqqQB")
_START, _MESSAGE, _TIMER = 1, 2, 3
_SEND, _SET_TIMER, _CANCEL_TIMER, _PERSIST, _REPLY, _OUTPUT = (bytes([n]) for n in range(1, 7))
_RESULT = bytes([11])

MALFORMED = b"\0"
"""Starts the output that reports a message outside the contract. The sender's number follows."""


class _Effects(Context[Any, Any]):
    """Collects the result of one handler."""

    def __init__(self, node: NodeId, codecs: Codecs, uptime: int, wall: int, seed: int) -> None:
        self.id = node
        self.effects: list[bytes] = []
        self._messages: list[bytes] = []
        self._codecs = codecs
        self._uptime = uptime
        self._wall = wall
        self._choices = RandomChoices()
        self._choices._seed = seed

    @property
    def uptime_ms(self) -> float:
        return self._uptime / 1000

    @property
    def wall_ms(self) -> float:
        return self._wall / 1000

    def randint(self, low: int, high: int) -> int:
        return self._choices.randint(low, high)

    def send(self, message: object, to: NodeId | Iterable[NodeId]) -> None:
        start = _SEND + integer(len(self._messages))
        body = self._codecs.message.write(message)
        self._messages.append(text(type(message).__name__) + raw(body))
        self.effects += [start + integer(node_number("send", node)) for node in _listed(to)]

    def set_timer(self, name: str | Enum, after_ms: float) -> None:
        delay = integer(round(after_ms * 1000))
        self.effects.append(_SET_TIMER + text(_timer_name("set_timer", name)) + delay)

    def cancel_timer(self, name: str | Enum) -> None:
        self.effects.append(_CANCEL_TIMER + text(_timer_name("cancel_timer", name)))

    def persist(self, key: str, value: object) -> None:
        self.effects.append(_PERSIST + text(key) + raw(encode(value)))

    def reply(self, reply: Any, to: Token) -> None:
        body = raw(self._codecs.reply.write(reply))
        self.effects.append(_REPLY + integer(to.client) + integer(to.operation) + body)

    def output(self, output: Any) -> None:
        self.effects.append(_OUTPUT + raw(self._codecs.output.write(output)))

    def frame(self) -> bytes:
        lists = [unsigned(len(parts)) + b"".join(parts) for parts in (self._messages, self.effects)]
        return _RESULT + b"".join(lists) + raw(b"")


class ProvidedNode:
    """One provided node of a run. Each start creates a new instance of its class."""

    def __init__(self, kind: Any, node: NodeId, members: list[NodeId], codecs: Codecs) -> None:
        self.kind = kind
        self._members = members
        self._id = node
        self._codecs = codecs

    def handle(self, frame: bytes) -> bytes:
        uptime, wall, seed, event = _HEADER.unpack_from(frame)
        context = _Effects(self._id, self._codecs, uptime, wall, seed)
        reader = Reader(frame[_HEADER.size :])
        if event == _START:
            reader.unsigned()
            self._node = self.kind(self._id, list(self._members))
            self._node.start(read_disk(reader), context)
        elif event == _MESSAGE:
            self._receive(reader.integer(), reader.raw(), context)
        elif event == _TIMER:
            name = reader.raw()
            self._node.timer_fired(TIMER_MEMBERS.get(name, name.decode()), context)
        else:
            token = Token(reader.integer(), reader.integer())
            self._node.handle(self._codecs.request.read(reader.raw()), token, context)
        return context.frame()

    def _receive(self, sender: int, body: bytes, context: _Effects) -> None:
        try:
            message = self._codecs.message.read(body)
        except Exception:
            # As an output, the mistake gets its place in the trace.
            context.effects.append(_OUTPUT + raw(MALFORMED + bytes([sender])))
        else:
            self._node.receive(message, NODE_NAMES[sender], context)
