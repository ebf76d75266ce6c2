"""Looks inside a student's objects."""

import dataclasses
from functools import cache, cached_property
from typing import Any

ATOMS: frozenset[type] = frozenset({type(None), bool, int, float, str, bytes})
_IMMUTABLE_TYPE_FLAG = 1 << 8
_HEAP_TYPE_FLAG = 1 << 9


@cache
def _slots(kind: type) -> tuple[str, ...]:
    return tuple(
        name
        for base in reversed(kind.__mro__)
        if "__slots__" in vars(base)
        for name, member in vars(base).items()
        if type(member).__name__ == "member_descriptor"
    )


@cache
def field_names(kind: type) -> tuple[str, ...]:
    """A dataclass's fields; none for another class."""
    if not dataclasses.is_dataclass(kind):
        return ()
    return tuple(field.name for field in dataclasses.fields(kind))


def has_only_fields(kind: type) -> bool:
    """Whether it is a dataclass without slots other than its fields."""
    return dataclasses.is_dataclass(kind) and set(_slots(kind)) <= set(field_names(kind))


def attributes(value: object) -> dict[str, Any]:
    """An instance's own attributes, with a dataclass's fields first."""
    kind: type = type(value)
    names = field_names(kind) + _slots(kind)
    declared = {name: getattr(value, name) for name in names if hasattr(value, name)}
    return {**declared, **getattr(value, "__dict__", {})}


def is_plain_class(kind: type) -> bool:
    """Whether it and its bases are written in Python, so that attributes are all of its state."""
    flags = _HEAP_TYPE_FLAG | _IMMUTABLE_TYPE_FLAG
    return kind is not object and all(
        base.__flags__ & flags == _HEAP_TYPE_FLAG for base in kind.__mro__[:-1]
    )


def is_frozen(kind: type) -> bool:
    """Whether it is a frozen dataclass that caches nothing in its instances."""
    members = (member for base in kind.__mro__ for member in vars(base).values())
    has_option = getattr(vars(kind).get("__dataclass_params__"), "frozen", False)
    return has_option and not any(isinstance(member, cached_property) for member in members)
