"""Decides how the instances of a class are encoded. `native/values.h` has the encodings."""

import sys
from collections.abc import Callable
from enum import Enum
from functools import partial
from types import MemberDescriptorType
from typing import Any, NamedTuple, NoReturn

from labkit import _attributes, _containers, _errors
from labkit._reflection import (
    field_names,
    has_only_fields,
    is_frozen,
    is_plain_class,
    native_base,
    slot_names,
)

_DATACLASS, _OBJECT, _CALL, _CLASS = range(4)
_MUTABLE, _IMMUTABLE, _LIKE_FIELDS, _LIKE_ELEMENTS = range(4)

_Function = Callable[..., Any] | None


class Layout(NamedTuple):
    """`read_parts` returns an instance's attributes, or the arguments of `build`."""

    style: int
    read_parts: _Function
    build: _Function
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


def _refuse(kind: type, *parts: object) -> NoReturn:
    base = native_base(kind)
    raise _errors.unencodable(kind) if base is kind else _errors.unencodable_base(kind, base)


def _build_object(kind: type, stored: dict[str, Any]) -> object:
    return _attributes.restore(object.__new__(kind), stored)


def _is_record(kind: type) -> bool:
    """Whether it is a dataclass that declares no other state than its stored fields."""
    return is_plain_class(kind) and has_only_fields(kind) and not _attributes.computed_fields(kind)


def _has_attributes(kind: type) -> bool:
    return kind.__dictoffset__ != 0 or bool(slot_names(kind))


def _style(kind: type) -> tuple[int, _Function, _Function]:
    base = _containers.BASES.get(native_base(kind))
    if issubclass(kind, Enum):
        return _CALL, lambda member: [member.value], lambda value: kind(value)
    if issubclass(kind, type):
        return _CLASS, None, None
    if is_plain_class(kind):
        style = _DATACLASS if _is_record(kind) else _OBJECT
        return style, _attributes.read, partial(_build_object, kind)
    if issubclass(kind, tuple) and hasattr(kind, "_fields"):
        if kind.__bases__ == (tuple,) and not _has_attributes(kind):
            return _CALL, tuple, kind
        base = _containers.named_tuple_base(len(kind._fields))
    if base is None:
        return _CALL, partial(_refuse, kind), partial(_refuse, kind)
    return _CALL, base.parts_of if _has_attributes(kind) else base.read, partial(base.build, kind)


def _mutability(kind: type) -> int:
    if issubclass(kind, Enum):
        return _IMMUTABLE
    if is_frozen(kind) and _is_record(kind):
        return _LIKE_FIELDS
    if issubclass(kind, (tuple, frozenset)) and not _has_attributes(kind):
        return _LIKE_ELEMENTS
    return _MUTABLE
