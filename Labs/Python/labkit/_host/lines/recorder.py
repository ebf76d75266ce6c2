"""The hooks that rewritten code calls."""

import sys
from collections.abc import Callable
from types import FrameType
from typing import Any, TypeVar

from labkit._host.lines.sites import Site
from labkit._host.lines.summary import has_summary, summary
from labkit._host.lines.writes import CONTAINERS, REMOVED, Snapshot, Write, is_object, parts

_T = TypeVar("_T")
# In a comprehension, an expression has many values.
_MAX_VALUES = 7
_ROOM = 160
_ROOM_OF_LATER_VALUES = 24
_ROOM_OF_ECHO = 8
_ROOM_OF_INPUT = 1_500
_TAKES_INPUT = ("def receive(", "def handle(")


class Row:
    """One run of a site."""

    def __init__(self, site: int, depth: int) -> None:
        self.site = site
        self.depth = depth
        self.values: dict[int, list[str]] = {}
        self.result = ""
        self.has_raised = False
        self.has_iterated = False


class _Call:
    """A running call of one of the student's functions."""

    def __init__(self, frame: FrameType, row: Row) -> None:
        self.frame = frame
        self.head = row
        self.row = row
        # Of the running statement: the values of its slots, and what it may change.
        self.objects: dict[int, object] = {}
        self.watched: dict[int, Snapshot] = {}
        self.latest_text = ""
        self.error: BaseException | None = None


class Recorder:
    """Collects the rows and the writes of one handler. Its public methods are the hooks."""

    def __init__(self, sites: list[Site], when_full: Callable[[], None]) -> None:
        self._sites = sites
        self._when_full = when_full
        self.restart(0)

    def restart(self, max_rows: int) -> None:
        """Forgets the last handler. With no rows allowed, the hooks do nothing."""
        self.is_on = max_rows > 0
        self.rows: list[Row] = []
        self.writes: list[tuple[Write, Row]] = []
        self._max_rows = max_rows
        self._stack: list[_Call] = []
        self._suspended: dict[FrameType, _Call] = {}
        self._input: object = REMOVED

    def call(self, site: int, *arguments: object) -> "Recorder":
        """A function begins. The result is a context manager, which notices its end."""
        if self.is_on:
            self._check_writes()
            row = self._add_row(site)
            self._stack.append(_Call(sys._getframe(1), row))
            if len(self._stack) == 1:
                if self._sites[site].pieces[0].startswith(_TAKES_INPUT) and arguments:
                    self._input = arguments[0]
                    row.result = self._text(self._input, _ROOM_OF_INPUT) if self.is_on else ""
                for slot, argument in enumerate(arguments):
                    self.value(site, slot, argument)
        return self

    def __enter__(self) -> None:
        pass

    def __exit__(self, _kind: object, error: BaseException | None, _trace: object) -> None:
        if self._is_running(sys._getframe(1)):
            self._mark_raised(error)
            self._check_writes()
            self._stack.pop()

    def suspend(self, value: _T) -> _T:
        """A generator yields."""
        if self._is_running(frame := sys._getframe(1)):
            self._check_writes()
            self._suspended[frame] = self._stack.pop()
        return value

    def resume(self, value: _T) -> _T:
        """A generator continues."""
        if self.is_on and (call := self._suspended.pop(sys._getframe(1), None)):
            self._check_writes()
            call.watched = {}
            self._add_row(call.head.site)
            self._stack.append(call)
        return value

    def at(self, site: int) -> None:
        """A statement begins."""
        if self._is_running(sys._getframe(1)):
            self._begin(site)

    def iterate(self, site: int) -> None:
        """An iteration of a `for` loop begins. The first one shares the row of the loop's head."""
        if self._is_running(sys._getframe(1)):
            call = self._stack[-1]
            if call.row.site != site or call.row.has_iterated:
                self._begin(site)
            call.row.has_iterated = True

    def unwind(self) -> None:
        """An `except` or `finally` clause begins."""
        error = sys.exc_info()[1]
        frame = sys._getframe(1)
        is_own = error and error.__traceback__ and error.__traceback__.tb_frame is frame
        if is_own and self._is_running(frame):
            self._mark_raised(error)

    def value(self, site: int, slot: int, value: _T) -> _T:
        """An expression has been evaluated."""
        if not (self.is_on and self._stack and self._stack[-1].row.site == site):
            return value
        call = self._stack[-1]
        call.objects[slot] = value
        code, user = self._sites[site].slots[slot]
        is_obvious = slot == self._sites[site].whole and (value is None or type(value) is bool)
        # A constructor's arguments say the same as its result.
        is_constructed = f"{type(value).__name__}(" in code[: code.find("(") + 1] and is_object(
            value
        )
        if user is not None or value is self._input or is_obvious or is_constructed:
            return value
        if value is None and ".get(" in code:
            # What a dictionary does have explains why a key is missing.
            self._show_objects(call, lambda user: user == slot)
        texts = call.row.values.setdefault(slot, [])
        if len(texts) < _MAX_VALUES and (text := self._text(value)) not in ("", code):
            # Such as `list(x)`, right after `x`.
            is_echo = text == call.latest_text and len(text) > _ROOM_OF_ECHO and code[-1] == ")"
            texts += [] if is_echo else [text]
            call.latest_text = text
        return value

    def result(self, value: _T) -> _T:
        """The outcome of a condition, or the value that is assigned or returned."""
        if self._is_running(sys._getframe(1)):
            self._stack[-1].row.result = self._text(value)
        return value

    def watch(self, value: _T, depth: int) -> _T:
        """The running statement may change this object, or with a greater depth its parts."""
        is_mutable = self.is_on and (isinstance(value, CONTAINERS) or is_object(value))
        if is_mutable and self._stack and id(value) not in self._stack[-1].watched:
            self.is_on = False
            try:
                self._stack[-1].watched[id(value)] = Snapshot(value)
                inner = parts(value)[1] if depth > 1 else []
            finally:
                self.is_on = True
            for part in inner:
                self.watch(part, depth - 1)
        return value

    def lend(self, value: _T) -> _T:
        """A value is passed to a function. The student's own methods report their writes."""
        if not self.is_on or isinstance(value, CONTAINERS):
            return self.watch(value, 1)
        return self.watch(value, 2) if type(value).__module__.startswith("labkit.") else value

    def _is_running(self, frame: FrameType) -> bool:
        return self.is_on and bool(self._stack) and self._stack[-1].frame is frame

    def _begin(self, site: int) -> None:
        self._check_writes()
        call = self._stack[-1]
        call.row = self._add_row(site, len(self._stack) - 1)
        call.objects, call.watched, call.latest_text = {}, {}, ""

    def _add_row(self, site: int, depth: int | None = None) -> Row:
        row = Row(site, len(self._stack) if depth is None else depth)
        if len(self.rows) == self._max_rows:
            self.is_on = False
            self._when_full()
        self.rows.append(row)
        return row

    def _check_writes(self) -> None:
        if not any(call.watched for call in self._stack):
            return
        row = self._stack[-1].row
        # Comparing keys may call the student's code.
        self.is_on = False
        try:
            snapshots = [snapshot for call in self._stack for snapshot in call.watched.values()]
            writes = [write for snapshot in snapshots for write in snapshot.writes()]
        finally:
            self.is_on = True
        self.writes += [(write, row) for write in writes]
        if self._sites[row.site].shows_write and len({id(write.owner) for write in writes}) == 1:
            # The object that holds the target is watched first. A list's `+=` leaves it as it is.
            is_replaced = id(writes[0].owner) == next(iter(self._stack[-1].watched), None)
            row.result = self._text(writes[0].value if is_replaced else writes[0].owner)

    def _mark_raised(self, error: BaseException | None) -> None:
        call = self._stack[-1]
        if error is None or error is call.error or isinstance(error, GeneratorExit):
            return
        call.error = error
        call.row.has_raised = True
        call.row.result = type(error).__name__
        self._show_objects(call, lambda user: user not in call.objects)

    def _show_objects(self, call: _Call, is_wanted: Callable[[int], bool]) -> None:
        """Shows what some expressions have taken their attribute, element or method from."""
        for slot, value in call.objects.items():
            user = self._sites[call.row.site].slots[slot].user
            if user is not None and is_wanted(user) and (text := self._text(value)):
                call.row.values[slot] = [text]

    def _text(self, value: Any, room: int = _ROOM) -> str:
        # The student's `__str__` may run, and it may raise.
        self.is_on = False
        try:
            return summary(value, room) if has_summary(value) else ""
        except Exception:
            return type(value).__name__
        finally:
            self.is_on = True


def joined(texts: list[str]) -> str:
    """The values that an expression had in one statement."""
    if len(set(texts)) <= 1:
        return "".join(texts[:1])
    shown = [
        text if len(text) <= _ROOM_OF_LATER_VALUES else text[:_ROOM_OF_LATER_VALUES] + "…"
        for text in texts[: _MAX_VALUES - 1]
    ]
    return " | ".join(shown + ["…"] * (len(texts) - len(shown)))
