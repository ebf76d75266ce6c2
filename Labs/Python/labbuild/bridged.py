"""Lets the tests of the steps run a program that speaks JSON lines, in place of the Python starter.

Each node is a stand-in, which passes its events to a bridge in lab's node protocol. So the
conversion to JSON is the same as in `lab test`.
"""

import atexit
import os
import subprocess
from collections.abc import Callable
from enum import Enum
from select import select
from struct import Struct
from typing import Any, NamedTuple

from labkit import _native, _wire, testing
from labkit._context import Context
from labkit._node import Disk, Node
from labkit._schema.formats import Format
from labkit._values import MAX_NODES, NODE_NAMES, NODE_NUMBERS, EntryMark, NodeId, Token
from labkit.raft import Ledger, Replica

_LENGTH = Struct("<I")
_ENVIRONMENT = Struct("<qqQ")
_MAKE_NODE, _EVENT, _EXCEPTION, _WAITING, _NOT_IMPLEMENTED = 10, 11, 34, 38, 250
_START, _MESSAGE, _TIMER, _REQUEST = range(1, 5)
_SEND, _SET_TIMER, _CANCEL_TIMER, _PERSIST, _REPLY = range(1, 6)
_STATUS_RECORD = 11
# The soft limit that the test inherits would not stop Go, which ignores its signal.
_LIMITS = ["prlimit", "--cpu=10:10"]
_MAX_WAIT_SECONDS = 30


class ProgramError(Exception):
    """The student's program failed. `file` is in its source folder, or empty."""

    def __init__(self, text: str, file: str = "", line: int = 0, is_missing: bool = False) -> None:
        super().__init__(text)
        self.file, self.line, self.is_missing = file, line, is_missing


class NoAnswerError(Exception):
    """The program has ended or hangs. lab's replay of the test's run tells which."""


class _Bridge:
    """A bridge that hosts one node for all of its boots."""

    def __init__(self, command: list[str]) -> None:
        # The bridge reads frames from descriptor 3, and writes them to 4.
        shell = ["/bin/sh", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1', "sh"]
        self._process = subprocess.Popen(
            [*shell, *_LIMITS, *command],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            bufsize=0,
            env=os.environ | {"LAB_HOSTED": "1"},
        )
        atexit.register(self._process.kill)
        assert self._process.stdin and self._process.stdout
        self._input, self._output = self._process.stdin, self._process.stdout
        self.receive()

    def send(self, frame: bytes) -> None:
        data = _LENGTH.pack(len(frame)) + frame
        while data:
            data = data[self._input.write(data) :]

    def _read(self, count: int) -> bytes:
        data = b""
        while len(data) < count:
            is_ready = select([self._output], [], [], _MAX_WAIT_SECONDS)[0]
            part = self._output.read(count - len(data)) if is_ready else b""
            if not part:
                raise NoAnswerError
            data += part
        return data

    def receive(self) -> _wire.Reader:
        """The next frame, after its tag."""
        tag = _WAITING
        while tag == _WAITING:
            frame = _wire.Reader(self._read(*_LENGTH.unpack(self._read(_LENGTH.size))))
            tag = frame.byte()
        if tag == _NOT_IMPLEMENTED:
            raise ProgramError(frame.text(), frame.text(), frame.integer(), is_missing=True)
        if tag == _EXCEPTION:
            summary = frame.raw().decode(errors="replace")
            if frame.unsigned() == 0:
                raise ProgramError(summary)
            frame.text()
            raise ProgramError(summary, frame.text(), frame.integer())
        return frame


class _Claims:
    """A node's status and log. The bridge sends only their changes, also across a restart."""

    def __init__(self) -> None:
        self.status = [0] * 8
        self.log: dict[int, EntryMark] = {}

    def update(self, records: _wire.Reader) -> None:
        while not records.at_end:
            tag, _ = records.byte(), records.byte()
            if tag == _STATUS_RECORD:
                mask = records.byte()
                for field in range(8):
                    if mask >> field & 1:
                        self.status[field] = records.integer()
                continue
            first = records.integer()
            self.log = {index: mark for index, mark in self.log.items() if index < first}
            for index in range(first, first + records.unsigned()):
                self.log[index] = EntryMark(records.integer(), records.unsigned())


class _Hosted(NamedTuple):
    bridge: _Bridge
    claims: _Claims


def _status_field(form: Format, number: int) -> object:
    match form.shape:
        case ("enumeration", kind):
            member: Enum = kind(number)
            return member
        case ("sequence", *_):
            return tuple(NODE_NAMES[n] for n in range(1, MAX_NODES + 1) if number >> (n - 1) & 1)
        case ("optional", _) | ("node_or_zero",):
            return NODE_NAMES[number] if number else None
    return number


class _StandIn(Node[Any, Any, Any, Any]):
    """A subclass has the contract. A message is a pair of its kind and the bridge's bytes."""

    def __init__(self, hosted: _Hosted, has_ledger: bool) -> None:
        self._hosted = hosted
        self.ledger = Ledger() if has_ledger else None

    def status(self) -> Any:
        _, kind, fields = self._contract.codecs["status"].format.shape
        return kind(*map(_status_field, fields.values(), self._hosted.claims.status))

    def entry(self, index: int) -> EntryMark | None:
        is_held = index > self.status().snapshot_index
        return self._hosted.claims.log.get(index) if is_held else None

    def start(self, disk: Disk, context: Context[Any, Any]) -> None:
        values = [_wire.text(key) + _wire.raw(value) for key, value in disk.items()]
        self._run(_START, _wire.unsigned(len(values)) + b"".join(values), context)

    def receive(self, message: Any, sender: NodeId, context: Context[Any, Any]) -> None:
        self._run(_MESSAGE, _wire.integer(NODE_NUMBERS[sender]) + _wire.raw(message[1]), context)

    def timer_fired(self, timer: Any, context: Context[Any, Any]) -> None:
        self._run(_TIMER, _wire.text(timer), context)

    def handle(self, request: Any, token: Token, context: Context[Any, Any]) -> None:
        numbers = _wire.integer(token.client) + _wire.integer(token.operation)
        self._run(_REQUEST, numbers + _wire.raw(self._contract.write_request(request)), context)

    def _run(self, event: int, body: bytes, context: Context[Any, Any]) -> None:
        clocks = round(context.uptime_ms * 1000), round(context.wall_ms * 1000)
        environment = _ENVIRONMENT.pack(*clocks, _native.next_random())
        self._hosted.bridge.send(bytes([_EVENT]) + environment + bytes([event]) + body)
        result = self._hosted.bridge.receive()
        messages = [(result.text(), result.raw()) for _ in range(result.unsigned())]
        for _ in range(result.unsigned()):
            self._perform(result, messages, context)
        self._hosted.claims.update(_wire.Reader(result.raw()))

    def _perform(
        self, result: _wire.Reader, messages: list[Any], context: Context[Any, Any]
    ) -> None:
        effect = result.byte()
        if effect == _SEND:
            context.send(messages[result.integer()], NODE_NAMES[result.integer()])
        elif effect == _SET_TIMER:
            context.set_timer(result.text(), result.integer() / 1000)
        elif effect == _CANCEL_TIMER:
            context.cancel_timer(result.text())
        elif effect == _PERSIST:
            context.persist(result.text(), result.raw())
        elif effect == _REPLY:
            token = Token(result.integer(), result.integer())
            context.reply(self._contract.codecs["reply"].read(result.raw()), token)
        else:
            output = self._contract.codecs["output"].read(result.raw())
            context.output(output)
            if self.ledger is not None:
                self.ledger.apply(output)


def _stand_ins(
    make: Callable[[NodeId, list[NodeId]], Any], command: list[str]
) -> Callable[[NodeId, list[NodeId]], _StandIn]:
    """Makes stand-ins for the first program whose nodes have the class that `make` returns."""
    programs = __import__("programs").PROGRAMS
    hosted: dict[NodeId, _Hosted] = {}

    def make_stand_in(node_id: NodeId, members: list[NodeId]) -> _StandIn:
        kind = type(make(node_id, members))
        if node_id not in hosted:
            name = next(n for n, each in programs.items() if type(each(node_id, members)) is kind)
            hosted[node_id] = _Hosted(_Bridge(command), _Claims())
            counts = _wire.unsigned(0) + _wire.integer(MAX_NODES) + _wire.integer(len(members))
            node = _wire.text(name) + _wire.integer(NODE_NUMBERS[node_id])
            hosted[node_id].bridge.send(bytes([_MAKE_NODE]) + counts + node)
        subclass = type(kind.__name__, (_StandIn,), {"_contract": kind._contract})
        stand_in: _StandIn = subclass(hosted[node_id], has_ledger=kind is Replica)
        return stand_in

    return make_stand_in


def install(command: list[str]) -> None:
    """Makes every test's cluster run the bridge that this command starts."""

    class Cluster(testing.Cluster[testing.N]):
        def __init__(self, make: Any, *arguments: Any, **options: Any) -> None:
            stand_ins: Any = _stand_ins(make, command)
            super().__init__(stand_ins, *arguments, **options)

    vars(testing)["Cluster"] = Cluster
