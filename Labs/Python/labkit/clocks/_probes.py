"""The provided nodes that hold a clock.

A timestamp is encoded as soon as the clock returns it, so later changes to the object cannot
affect an earlier event.
"""

from abc import abstractmethod
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, ClassVar, TypeAlias

from labkit import _errors
from labkit._codec import decode, encode
from labkit._context import Context
from labkit._contract import derive
from labkit._node import Disk
from labkit._probe import Probe, attribute_effects, check_in_place, stable_repr
from labkit._reflection import attributes
from labkit._schema import Codec
from labkit._values import NODE_NUMBERS, NodeId, Token
from labkit.clocks._contract import (
    ClockReply,
    ClockRequest,
    Compare,
    Describe,
    Described,
    EventKind,
    Merge,
    Merged,
    Orders,
    Send,
    StampedEvent,
    Step,
)
from labkit.clocks._types import (
    CausalOrder,
    HybridClockLike,
    LamportClockLike,
    ProcessId,
    VectorClockLike,
)

_Context: TypeAlias = Context[ClockReply, StampedEvent]

_MAX_DESCRIPTION = 90
_TIMES = {name: Codec(int, name, is_result=True) for name in ("tick()", "receive()")}


@dataclass(slots=True)
class StampedMessage:
    """A message between probes, with the timestamp of its send event."""

    kind: ClassVar[str] = "message"
    stamp: Any


class _ClockProbe(Probe[ClockRequest, ClockReply, StampedEvent]):
    """A crash erases the clock. Only the number of starts is persisted."""

    _contract = derive(ClockRequest, ClockReply, StampedEvent)
    _shown_attribute = "clock"
    # What its methods return is checked, whatever their annotations say.
    clock: Any

    @abstractmethod
    def _tick(self, wall_ms: int) -> Any:
        """Returns the timestamp of a local or send event."""

    @abstractmethod
    def _receive(self, stamp: Any, wall_ms: int) -> Any:
        """Returns the timestamp of a receive event."""

    def _numbers(self, stamp: Any, function: str) -> tuple[int, ...]:
        """Checks a timestamp that `function` returned, and lists its numbers."""
        return ()

    def _compare(self, left: Any, right: Any) -> CausalOrder:
        if _is_less(left, right):
            return CausalOrder.BEFORE
        return CausalOrder.AFTER if _is_less(right, left) else CausalOrder.EQUAL

    def _merge(self, left: Any, right: Any) -> Any:
        return left

    def start(self, disk: Disk, context: _Context) -> None:
        self._process = ProcessId(context.id, disk.get("boot", 0) + 1)
        attribute_effects(None, "start")
        context.persist("boot", self._process.boot)

    def receive(self, message: StampedMessage, sender: NodeId, context: _Context) -> None:
        stamp = self._receive(message.stamp, int(context.wall_ms))
        self._report(EventKind.RECEIVE, stamp, context)

    def handle(self, request: ClockRequest, token: Token, context: _Context) -> None:
        match request:
            case Step():
                self._report(EventKind.STEP, self._tick(int(context.wall_ms)), context)
            case Send(receiver):
                stamp = self._tick(int(context.wall_ms))
                self._report(EventKind.SEND, stamp, context)
                context.send(StampedMessage(stamp), receiver)
            case Compare(encoded):
                stamps = [decode(data) for data in encoded]
                orders = [self._compare(left, right) for left in stamps for right in stamps]
                attribute_effects(self.clock, "compare")
                context.reply(Orders(orders), token)
            case Merge(first, second):
                attribute_effects(self.clock, "merge")
                context.reply(Merged(encode(self._merge(decode(first), decode(second)))), token)
            case Describe(data):
                attribute_effects(None, "describe")
                context.reply(Described(_describe(decode(data))), token)

    def _report(self, kind: EventKind, stamp: Any, context: _Context) -> None:
        method = "receive" if kind is EventKind.RECEIVE else "tick"
        numbers = self._numbers(stamp, method + "()")
        attribute_effects(self.clock, method)
        context.output(StampedEvent(kind, int(context.wall_ms), numbers, encode(stamp)))


class LamportProbe(_ClockProbe):
    """Calls your Lamport clock for each event, and reports the timestamps."""

    def __init__(self, make_clock: Callable[[], LamportClockLike]) -> None:
        self.clock = make_clock()

    def _tick(self, wall_ms: int) -> Any:
        return self.clock.tick()

    def _receive(self, stamp: Any, wall_ms: int) -> Any:
        return self.clock.receive(stamp)

    def _numbers(self, stamp: Any, function: str) -> tuple[int, ...]:
        _TIMES[function].write(stamp)
        return (stamp,)


class VectorProbe(_ClockProbe):
    """Calls your vector clock for each event, and reports a copy of it as the timestamp."""

    def __init__(self, make_clock: Callable[[], VectorClockLike]) -> None:
        self.clock = make_clock()

    def _tick(self, wall_ms: int) -> Any:
        check_in_place("tick()", self.clock, self.clock.tick(self._process))
        return self.clock

    def _receive(self, stamp: Any, wall_ms: int) -> Any:
        check_in_place("receive()", self.clock, self.clock.receive(stamp, self._process))
        return self.clock

    def _compare(self, left: Any, right: Any) -> CausalOrder:
        order = left.compare(right)
        if not isinstance(order, CausalOrder):
            raise _errors.wrong_result("compare()", "CausalOrder", order)
        return order

    def _merge(self, left: Any, right: Any) -> Any:
        check_in_place("merge()", left, left.merge(right))
        return left


class HybridProbe(_ClockProbe):
    """Calls your hybrid logical clock for each event, and reports the timestamps."""

    def __init__(self, make_clock: Callable[[], HybridClockLike[Any]]) -> None:
        self.clock = make_clock()

    def _tick(self, wall_ms: int) -> Any:
        return self.clock.tick(wall_ms)

    def _receive(self, stamp: Any, wall_ms: int) -> Any:
        return self.clock.receive(stamp, wall_ms)

    def _numbers(self, stamp: Any, function: str) -> tuple[int, ...]:
        if not (hasattr(stamp, "physical") and hasattr(stamp, "counter")):
            raise _errors.wrong_result(function, "HybridTime", stamp)
        for name in ("physical", "counter"):
            number = getattr(stamp, name)
            if not (isinstance(number, int) and -(2**63) <= number < 2**63):
                expected = "int from -2**63 to 2**63 - 1" if isinstance(number, int) else "int"
                path = f"{type(stamp).__name__}.{name}"
                raise _errors.wrong_field(function, path, expected, number)
        return (stamp.physical, stamp.counter)


def _is_less(left: Any, right: Any) -> bool:
    result = left < right
    if not isinstance(result, bool):
        raise _errors.wrong_result("__lt__()", "bool", result)
    return result


def _describe(stamp: object) -> str:
    """The counts by process, as in "n1 3, n2 1", or else the timestamp's attributes."""
    fields = attributes(stamp)
    text = stable_repr(fields or stamp)
    for counts in fields.values():
        if isinstance(counts, dict) and all(isinstance(key, ProcessId) for key in counts):
            processes = sorted(counts, key=lambda key: (NODE_NUMBERS.get(key.node, 0), key.boot))
            text = ", ".join(f"{process} {counts[process]}" for process in processes)
            break
    return text if len(text) <= _MAX_DESCRIPTION else text[:_MAX_DESCRIPTION] + "…"
