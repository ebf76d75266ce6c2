"""Encodes a contract's dataclasses as Swift's `Codable` encodes the cases of an enum."""

import math
import struct
from collections.abc import Iterable
from dataclasses import is_dataclass
from typing import Any, get_args, get_origin

from labkit._codec import decode, encode
from labkit._schema import formats
from labkit._schema.declarations import Via, members
from labkit._schema.derivation import WireNode, field_types, format_of
from labkit._schema.formats import Format


def _finite(value: float) -> float:
    if not math.isfinite(value):
        raise ValueError(value)
    return value


_FLOAT_BITS = Via(
    int,
    lambda value: int.from_bytes(struct.pack(">d", _finite(value)), "big"),
    lambda bits: _finite(struct.unpack(">d", bits.to_bytes(8, "big"))[0]),
    shape=("float",),
)
_FLOAT = formats.converted("a finite float", _FLOAT_BITS, formats.UNSIGNED, lambda _: ())

_OWN_BYTES = Via(bytes, encode, decode, shape=("any",))
OWN_VALUE = formats.converted("Any", _OWN_BYTES, formats.BYTES, lambda _: ())
"""A field of type `Any` in the student's process. Elsewhere, it stays `formats.BYTES`."""


def tag_of(kind: type) -> str:
    """A dataclass's name as Swift would spell a case."""
    return kind.__name__[0].lower() + kind.__name__[1:]


def cases(kinds: Iterable[Any], opaque: Format) -> Format:
    """One of several dataclasses, with its tag."""
    tagged: dict[type, tuple[int | str, Format]] = {}
    for kind in kinds:
        if not (isinstance(kind, type) and is_dataclass(kind)):
            raise TypeError(f"{kind!r} must be a dataclass")
        tagged[kind] = (tag_of(kind), _format(kind, opaque))
    return formats.union(tagged)


def _format(kind: Any, opaque: Format) -> Format:
    origin, parts = get_origin(kind), get_args(kind)
    if len(members(kind)) > 1:
        present = [part for part in parts if part is not type(None)]
        inner = cases(present, opaque) if present[1:] else _format(present[0], opaque)
        return inner if len(present) == len(parts) else formats.optional(inner)
    if kind in (int, bool, str, bytes, WireNode):
        return format_of(kind)
    if kind is float:
        return _FLOAT
    if kind is Any:
        return opaque
    if origin is list or (origin is tuple and parts[1:] == (...,)):
        return formats.sequence(origin, _format(parts[0], opaque), True)
    if origin is dict:
        return formats.mapping(*(_format(part, opaque) for part in parts))
    if isinstance(kind, type) and is_dataclass(kind):
        fields = field_types(kind).items()
        return formats.record(kind, {name: _format(hint, opaque) for name, hint in fields})
    raise TypeError(f"a contract cannot have a field of type {kind!r}. See: lab read exercises")
