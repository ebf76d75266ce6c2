"""What a request did, in the terms of the history checkers. Values are compared as text."""

from collections.abc import Iterable
from typing import NamedTuple

from labkit import _errors

_READ, _WRITE, _APPEND, _DELETE, _SWAPPED, _NOT_SWAPPED, _READ_LIST = range(7)
_OK, _FAILED, _UNKNOWN = range(3)


class Step(NamedTuple):
    """One read or write."""

    kind: int
    key: str
    values: list[str]


class Entry(NamedTuple):
    """A request's steps, and how it ended."""

    ending: int
    steps: list[Step]


def _step(kind: int, key: object, *values: object) -> Step:
    return Step(kind, str(key), [str(value) for value in values if value is not None])


def _entry(ending: int, steps: Iterable[Step]) -> Entry:
    listed = [steps] if isinstance(steps, Step) else list(steps)
    if not all(isinstance(step, Step) for step in listed):
        raise _errors.wrong_argument("history.ok", "list[history.Step]", listed)
    return Entry(ending, listed)


def read(key: object, value: object) -> Step:
    """Read a value, or None if the key was absent."""
    return _step(_READ, key, value)


def write(key: object, value: object) -> Step:
    """Wrote a value. Writing None deletes the key."""
    return _step(_DELETE if value is None else _WRITE, key, value)


def append(key: object, value: object) -> Step:
    """Appended to a text or, in a transaction, to a list."""
    return _step(_APPEND, key, str(value))


def delete(key: object) -> Step:
    """Made the key absent. Not for transactions."""
    return _step(_DELETE, key)


def compare_and_set(key: object, expected: object, new: object, swapped: bool) -> Step:
    """Wrote `new` if the key held `expected`. Not for transactions."""
    if new is None:
        raise _errors.wrong_argument("compare_and_set(new=)", "int | str", new)
    return _step(_SWAPPED if swapped else _NOT_SWAPPED, key, new, expected)


def read_list(key: object, values: Iterable[int]) -> Step:
    """Read a whole list. Only for transactions."""
    return _step(_READ_LIST, key, *values)


def ok(steps: Iterable[Step]) -> Entry:
    """The steps took effect. A request without a reply always counts as `unknown` instead."""
    return _entry(_OK, steps)


def failed(steps: Iterable[Step]) -> Entry:
    """The steps did not take effect, and never will."""
    return _entry(_FAILED, steps)


def unknown(steps: Iterable[Step]) -> Entry:
    """The steps may have taken effect, or may do so later."""
    return _entry(_UNKNOWN, steps)
