"""Looks inside a student's objects."""

import dataclasses
from functools import cache, cached_property
from typing import Any

ATOMS: frozenset[type] = frozenset({type(None), bool, int, float, str, bytes})
_IMMUTABLE_TYPE_FLAG = 1 << 8
_HEAP_TYPE_FLAG = 1 << 9


@cache
def slot_names(kind: type) -> tuple[str, ...]:
    """The attributes that it and its bases declare in `__slots__`."""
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
    return dataclasses.is_dataclass(kind) and set(slot_names(kind)) <= set(field_names(kind))


def attributes(value: object) -> dict[str, Any]:
    """An instance's own attributes, with a dataclass's fields first."""
    kind: type = type(value)
    names = field_names(kind) + slot_names(kind)
    declared = {name: getattr(value, name) for name in names if hasattr(value, name)}
    return {**declared, **getattr(value, "__dict__", {})}


def _is_native(kind: type) -> bool:
    if kind.__flags__ & (_HEAP_TYPE_FLAG | _IMMUTABLE_TYPE_FLAG) != _HEAP_TYPE_FLAG:
        return True
    # The flags of some classes, such as the base of `random.Random`, are those of a Python class.
    return getattr(vars(kind).get("__new__"), "__self__", None) is kind


@cache
def native_base(kind: type) -> type:
    """Its nearest base that is written in C, which may be the class itself."""
    return next(filter(_is_native, kind.__mro__))


def is_plain_class(kind: type) -> bool:
    """Whether it and its bases are written in Python, so that attributes are all of its state."""
    return kind is not object and native_base(kind) is object


def is_frozen(kind: type) -> bool:
    """Whether it is a frozen dataclass that caches nothing in its instances."""
    members = (member for base in kind.__mro__ for member in vars(base).values())
    has_option = getattr(vars(kind).get("__dataclass_params__"), "frozen", False)
    return has_option and not any(isinstance(member, cached_property) for member in members)


def is_dictionary(value: object) -> bool:
    """Whether it is a `dict`, or the `frozendict` of Python 3.15."""
    kind = type(value)
    return isinstance(value, dict) or (kind.__module__, kind.__name__) == ("builtins", "frozendict")
