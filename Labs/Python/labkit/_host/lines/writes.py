"""Finds out what a statement has changed, by comparing the objects that it could reach."""

from collections import deque
from collections.abc import Iterator
from enum import Enum
from operator import is_
from typing import Any, NamedTuple

from labkit._context import Context
from labkit._host.description import shown_object
from labkit._host.lines.summary import summary
from labkit._native import is_immutable
from labkit._reflection import ATOMS, attributes, is_plain_class

CONTAINERS = (list, dict, set, deque)
REMOVED = object()
# As deep as an inspected value goes.
_MAX_DEPTH = 12


class Write(NamedTuple):
    """A change of one part of an object."""

    owner: object
    # An attribute's name, an index, a dictionary's key or a member of a set.
    key: object
    value: object


def is_object(value: object) -> bool:
    """Whether it is an instance whose attributes may be a node's state."""
    kind: type = type(value)
    is_excluded = (
        kind in ATOMS or isinstance(value, (Context, Enum)) or kind.__module__ == "logging"
    )
    return not is_excluded and is_plain_class(kind)


def parts(value: Any) -> tuple[list[Any], list[Any]]:
    """The keys and the values of a container or an instance. A sequence has no keys."""
    if isinstance(value, dict):
        return list(dict.keys(value)), list(dict.values(value))
    if isinstance(value, set):
        return list(value), list(value)
    if isinstance(value, (list, deque, tuple)):
        return list(getattr(value, "_fields", ())), list(value)
    fields = attributes(value)
    return list(fields), list(fields.values())


class Snapshot:
    """What an object held when it was last looked at."""

    def __init__(self, owner: object) -> None:
        self._owner = owner
        self._keys, self._values = parts(owner)

    def writes(self) -> list[Write]:
        """What has changed since."""
        keys, values = parts(self._owner)
        is_same = len(values) == len(self._values) and all(map(is_, values, self._values))
        if is_same and all(map(is_, keys, self._keys)):
            return []
        before = dict(zip(self._keys or range(len(self._values)), self._values, strict=True))
        after = dict(zip(keys or range(len(values)), values, strict=True))
        self._keys, self._values = keys, values
        return [
            Write(self._owner, key, after.get(key, REMOVED))
            for key in before | after
            if before.get(key, REMOVED) is not after.get(key, REMOVED)
        ]


def key_text(owner: object, key: object) -> str:
    """A key as the node's inspected fields have it."""
    return summary(key) if isinstance(owner, (dict, set)) else str(key)


def paths(node: object, wanted: set[int]) -> Iterator[tuple[int, list[str]]]:
    """The ids of the wanted objects in a node, each with every way that leads to it."""

    def walk(value: Any, way: list[tuple[object, object]]) -> Iterator[tuple[int, list[str]]]:
        if id(value) in wanted:
            yield id(value), [key_text(owner, key) for owner, key in way]
        if len(way) == _MAX_DEPTH or isinstance(value, set):
            return
        keys, values = parts(value)
        for key, part in zip(keys or range(len(values)), values, strict=True):
            if type(part) in ATOMS or is_immutable(part):
                continue
            is_cycle = any(part is other for other in (*roots, *(owner for owner, _ in way), value))
            if not is_cycle and (isinstance(part, (*CONTAINERS, tuple)) or is_object(part)):
                yield from walk(part, [*way, (value, key)])

    shown = shown_object(node)
    roots = [node] if shown is node else [node, shown]
    for root in roots:
        yield from walk(root, [])
