"""Decides how the instances of a class are encoded. `native/values.h` has the encodings."""

import sys
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Iterable
from enum import Enum
from types import MemberDescriptorType
from typing import Any, NamedTuple, NoReturn

from labkit import _errors
from labkit._native import encode
from labkit._reflection import attributes, field_names, has_only_fields, is_frozen, is_plain_class

_DATACLASS, _OBJECT, _CALL, _CLASS = range(4)
_MUTABLE, _IMMUTABLE, _LIKE_FIELDS, _LIKE_ELEMENTS = range(4)

# The arguments with which calling a value's class makes a copy of it.
_ARGUMENTS: dict[type, Callable[[Any], Iterable[Any]]] = {
    set: lambda value: [sorted(value, key=encode)],
    frozenset: lambda value: [sorted(value, key=encode)],
    bytearray: lambda value: [bytes(value)],
    range: lambda value: [value.start, value.stop, value.step],
    deque: lambda value: [list(value), value.maxlen],
    defaultdict: lambda value: [value.default_factory, dict(value)],
    Counter: lambda value: [dict(value)],
    OrderedDict: lambda value: [dict(value)],
}


class Layout(NamedTuple):
    """`read_parts` returns an instance's attributes, or the arguments of the call."""

    style: int
    read_parts: Callable[[Any], Any] | None
    mutability: int
    fields: tuple[str, ...]
    has_dict: bool
    has_plain_slots: bool


def layout_of(kind: type) -> Layout:
    fields = tuple(map(sys.intern, field_names(kind)))
    has_dict = kind.__dictoffset__ != 0
    return Layout(*_style(kind), _mutability(kind), fields, has_dict, _has_plain_slots(kind))


def _has_plain_slots(kind: type) -> bool:
    """Whether reading a field only reads its slot."""
    if any("__getattribute__" in vars(base) for base in kind.__mro__[:-1]):
        return False
    return all(type(getattr(kind, n, None)) is MemberDescriptorType for n in field_names(kind))


def _refuse(value: object) -> NoReturn:
    raise _errors.unencodable(type(value))


def _style(kind: type) -> tuple[int, Callable[[Any], Any] | None]:
    if kind in _ARGUMENTS:
        return _CALL, _ARGUMENTS[kind]
    if issubclass(kind, Enum):
        return _CALL, lambda member: [member.value]
    if issubclass(kind, tuple) and hasattr(kind, "_fields"):
        return _CALL, tuple
    if issubclass(kind, type):
        return _CLASS, None
    if not is_plain_class(kind):
        return _CALL, _refuse
    return _DATACLASS if has_only_fields(kind) else _OBJECT, attributes


def _mutability(kind: type) -> int:
    if is_frozen(kind):
        return _LIKE_FIELDS
    if issubclass(kind, (tuple, frozenset)):
        return _LIKE_ELEMENTS
    return _IMMUTABLE if issubclass(kind, Enum) else _MUTABLE
