"""Copies the attributes that an instance stores, without running its properties."""

import sys
from functools import cache
from inspect import getattr_static, isdatadescriptor
from typing import Any

from labkit import _errors
from labkit._reflection import field_names, slot_names

# `Box[int](1)` records its type arguments there, although it equals `Box(1)`.
_TYPE_ARGUMENTS = "__orig_class__"


@cache
def computed_fields(kind: type) -> frozenset[str]:
    """A dataclass's fields that are properties, or other descriptors with a setter."""
    names = (name for name in field_names(kind) if name not in slot_names(kind))
    return frozenset(name for name in names if isdatadescriptor(getattr_static(kind, name, None)))


@cache
def _declared_names(kind: type) -> tuple[str, ...]:
    names = field_names(kind) + slot_names(kind)
    return tuple(name for name in names if name not in computed_fields(kind))


def read(value: object) -> dict[str, Any]:
    """An instance's attributes, with a dataclass's fields first."""
    kind: type = type(value)
    stored = {}
    for name in _declared_names(kind):
        try:
            stored[name] = object.__getattribute__(value, name)
        except AttributeError:
            continue
    if kind.__dictoffset__:
        own = object.__getattribute__(value, "__dict__")
        if own is value:
            raise _errors.circular(kind)
        stored.update(own)
        stored.pop(_TYPE_ARGUMENTS, None)
    return stored


def restore(value: object, stored: dict[str, Any]) -> object:
    """Gives a new instance the result of `read`, and returns it."""
    kind: type = type(value)
    slots = slot_names(kind)
    for name, content in stored.items():
        if name in slots:
            object.__setattr__(value, name, content)
        else:
            object.__getattribute__(value, "__dict__")[sys.intern(name)] = content
    return value
