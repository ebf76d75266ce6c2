"""Finds the format that an annotation stands for."""

import dataclasses
from collections.abc import Collection, Mapping, Sequence
from enum import Enum
from functools import cache
from typing import Annotated, Any, TypeVar, get_args, get_origin, get_type_hints

from labkit._reflection import field_names
from labkit._schema import formats
from labkit._schema.declarations import REPRESENTATIONS, TAGS, Marker, Via, members
from labkit._schema.formats import Format


class WireNode:
    """Takes the place of `NodeId`, which is `str`, when annotations are evaluated."""


_NONE = type(None)
_ATOMS = {
    int: formats.INTEGER,
    bool: formats.BOOL,
    str: formats.TEXT,
    bytes: formats.BYTES,
    WireNode: formats.NODE,
}
# What each kind of sequence is read as. An abstract one is immutable, so that it can be hashed.
_SEQUENCES = {list: list, tuple: tuple, Sequence: tuple, Collection: tuple}


def field_types(kind: Any) -> dict[str, Any]:
    """The evaluated annotations of a dataclass, whose type arguments are filled in."""
    origin = get_origin(kind) or kind
    if not all(isinstance(field.type, str) for field in dataclasses.fields(origin)):
        raise TypeError(f"{origin.__module__} needs `from __future__ import annotations`")
    # `dataclass(slots=True)` makes a new class, which its own annotations may name.
    names = {"NodeId": WireNode, origin.__name__: origin}
    hints = get_type_hints(origin, localns=names, include_extras=True)
    arguments = dict(zip(getattr(origin, "__parameters__", ()), get_args(kind), strict=False))
    return {
        field.name: arguments[hint] if isinstance(hint := hints[field.name], TypeVar) else hint
        for field in dataclasses.fields(origin)
    }


@cache
def format_of(kind: Any) -> Format:
    """The format of a type, with the tag or the representation that is registered for it."""
    if get_origin(kind) is Annotated:
        return _annotated(*get_args(kind))
    cases = members(kind)
    if _NONE in cases:
        return formats.optional(_registered(tuple(case for case in cases if case is not _NONE)))
    return _registered(cases)


def _registered(cases: tuple[Any, ...]) -> Format:
    key = frozenset(cases)
    if key in REPRESENTATIONS:
        return _converted(cases, REPRESENTATIONS[key])
    if key in TAGS:
        return formats.union({case: (tag, _plain(case)) for case, tag in TAGS[key].items()})
    if len(cases) > 1:
        raise TypeError(f"no tags are registered for {cases}")
    return _plain(cases[0])


def _converted(cases: tuple[Any, ...], via: Via) -> Format:
    def parts(value: Any) -> Any:
        # A wrong field is named as the student wrote it, and not as it is on the wire.
        kind: Any = type(value)
        return _plain(kind).parts(value) if kind in cases and field_names(kind) else ()

    name = " | ".join("None" if case is _NONE else case.__name__ for case in cases)
    return formats.converted(name, via, format_of(via.wire_type), parts)


def _annotated(kind: Any, marker: Any, *others: Any) -> Format:
    if others:
        inner = _annotated(kind, marker, *others[:-1])
        if others[-1] is not Marker.FRAMED:
            raise TypeError(f"only FRAMED can follow {marker}")
        return formats.framed(inner)
    if marker is Marker.UNSIGNED:
        return formats.UNSIGNED
    if marker is Marker.FRAMED:
        return formats.framed(format_of(kind))
    if marker is Marker.TERMINATED:
        return formats.sequence(_SEQUENCES[get_origin(kind)], format_of(get_args(kind)[0]), True)
    return _converted(members(kind), marker)


@cache
def _plain(kind: Any) -> Format:
    origin, arguments = get_origin(kind) or kind, get_args(kind)
    if origin is Annotated:
        return format_of(kind)
    if kind in _ATOMS:
        return _ATOMS[kind]
    if origin is tuple and arguments[-1] is not ...:
        return formats.fixed_tuple([format_of(argument) for argument in arguments])
    if origin in _SEQUENCES:
        return formats.sequence(_SEQUENCES[origin], format_of(arguments[0]), False)
    if origin in (dict, Mapping):
        return formats.mapping(*map(format_of, arguments))
    if issubclass(origin, Enum):
        return formats.enumeration(origin)
    return formats.record(origin, {n: format_of(hint) for n, hint in field_types(kind).items()})
