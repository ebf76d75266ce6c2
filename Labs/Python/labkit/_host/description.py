"""Describes a node's fields, disk and messages in Python's notation, for failure screens."""

from collections import deque
from enum import Enum
from functools import cache, lru_cache
from typing import Any

from labkit import _wire
from labkit._context import Context
from labkit._native import is_immutable
from labkit._reflection import ATOMS, attributes, is_dictionary, is_plain_class

_TEXT, _LIST, _SET, _DICTIONARY, _RECORD = (bytes([tag]) for tag in range(5))
_MAX_PARENTS = 40
_MAX_CACHED = 20_000
# Immutable values by id. Holding the value keeps its id from being reused.
_cached: dict[int, tuple[object, bytes]] = {}


def shown_object(node: object) -> object:
    """The student's object in one of labkit's nodes, or else the node."""
    name = getattr(node, "_shown_attribute", None)
    inner = getattr(node, name) if name else node
    return inner if is_plain_class(type(inner)) else node


def describe_node(node: object) -> bytes:
    """A node's attributes, even if it has a `__str__`."""
    fields, parents = attributes(node), [id(node)]
    if name := getattr(node, "_shown_attribute", None):
        # The student's fields keep the names that they have in the student's code.
        inner = fields.pop(name)
        fields = {key: value for key, value in fields.items() if not key.startswith("_")}
        own = attributes(inner) if is_plain_class(type(inner)) else {name: inner}
        node, fields, parents = (
            inner,
            own | {k: v for k, v in fields.items() if k not in own},
            [*parents, id(inner)],
        )
    return _record(node, fields, tuple(parents))


def describe(value: object, parents: tuple[int, ...] = ()) -> bytes:
    """A value as a tree whose leaves are texts. `parents` are the ids of what is shown above it."""
    if type(value) in ATOMS:
        return _atom(value)
    if known := _cached.get(id(value)):
        return known[1]
    if id(value) in parents or len(parents) > _MAX_PARENTS:
        return _text("…")
    try:
        description = _describe(value, (*parents, id(value)))
        if is_immutable(value):
            if len(_cached) > _MAX_CACHED:
                _cached.clear()
            _cached[id(value)] = (value, description)
    except Exception:
        # A broken `__str__` must not make the replay end differently from the run.
        return _text(type(value).__name__)
    return description


@lru_cache(maxsize=4096, typed=True)
def _atom(value: object) -> bytes:
    return _text(f"{len(value)} B" if isinstance(value, bytes) else repr(value))


@lru_cache(maxsize=4096)
def _text(text: str) -> bytes:
    return _TEXT + _wire.text(text)


def _group(tag: bytes, opening: str, parts: list[bytes], closing: str) -> bytes:
    if not parts and tag in (_SET, _RECORD):
        return _text("set()" if tag == _SET else opening + closing)
    return tag + _wire.raw(_wire.text(opening) + _wire.text(closing) + b"".join(parts))


def _describe(value: Any, parents: tuple[int, ...]) -> bytes:
    kind: type = type(value)
    if isinstance(value, Enum):
        return _text(f"{kind.__name__}.{value.name}")
    if is_dictionary(value):
        pairs = [describe(part, parents) for pair in value.items() for part in pair]
        return _group(_DICTIONARY, "{", pairs, "}")
    if isinstance(value, tuple) and hasattr(value, "_asdict"):
        return _text(str(value)) if has_text(kind) else _record(value, value._asdict(), parents)
    if isinstance(value, tuple):
        elements = [describe(element, parents) for element in value]
        return _group(_LIST, "(", elements, ",)" if len(value) == 1 else ")")
    if isinstance(value, (list, deque)):
        return _group(_LIST, "[", [describe(element, parents) for element in value], "]")
    if isinstance(value, (set, frozenset)):
        return _group(_SET, "{", sorted(describe(element, parents) for element in value), "}")
    if isinstance(value, bytearray):
        return _atom(bytes(value))
    if hasattr(kind, "_screen_text"):
        # A short form of one of labkit's classes, whose `str` programs may depend on.
        return _text(value._screen_text())
    if isinstance(value, (int, float, range)) or has_text(kind):
        return _text(str(value))
    if is_plain_class(kind) and kind.__module__ != "logging":
        return _record(value, attributes(value), parents)
    # Its `repr` may contain an address, which differs between runs.
    return _text(getattr(value, "__name__", kind.__name__))


@cache
def has_text(kind: type) -> bool:
    """Whether a class has a `__str__` of its own."""
    return any("__str__" in vars(base) for base in kind.__mro__[:-1])


def _record(value: object, fields: dict[str, Any], parents: tuple[int, ...]) -> bytes:
    kind: type = type(value)
    is_provided = kind.__module__.startswith("labkit.")
    # An object that several share, such as a node's state in each role, is shown only once.
    owned = [id(f) for f in fields.values() if _is_record(f) and not is_immutable(f)]
    parts = []
    for name, field in fields.items():
        is_hidden = isinstance(field, Context) or (is_provided and name.startswith("_"))
        if is_hidden or id(field) in parents:
            continue
        others = [other for other in owned if other != id(field)] if id(field) in owned else []
        parts.append(_text(name) + describe(field, (*parents, *others)))
    return _group(_RECORD, kind.__name__ + "(", parts, ")")


def _is_record(value: object) -> bool:
    return type(value) not in ATOMS and is_plain_class(type(value))
