"""What a contract says about its types, besides their fields."""

from collections.abc import Callable
from enum import Enum
from types import UnionType
from typing import Annotated, Any, NamedTuple, TypeAlias, Union, get_args, get_origin

from labkit._values import NODE_NAMES, NODE_NUMBERS, NodeId


class Marker(Enum):
    UNSIGNED = 1
    TERMINATED = 2
    FRAMED = 3


TERMINATED = Marker.TERMINATED
"""A sequence as Swift's `Codable` writes it: 1 before each element, and 0 at the end."""
FRAMED = Marker.FRAMED
"""A value with its length in front, as LabKit's `coded` writes it."""


class Via(NamedTuple):
    """A value that is written as one of another type. `name` is its type in error messages."""

    wire_type: Any
    to_wire: Callable[[Any], Any]
    from_wire: Callable[[Any], Any]
    name: str | None = None
    # What `labschema` makes of it. Without one, the type has no JSON form.
    shape: tuple[Any, ...] = ()


UInt64: TypeAlias = Annotated[int, Marker.UNSIGNED]
"""An integer from 0 to 2**64 - 1."""
NodeOrZero: TypeAlias = Annotated[
    NodeId | None,
    Via(
        int,
        NODE_NUMBERS.__getitem__,
        (None, *NODE_NAMES[1:]).__getitem__,
        "NodeId | None",
        shape=("node_or_zero",),
    ),
]
"""An optional node, which is written as 0 if there is none."""

# Both are keyed by a union's members, so that the public aliases stay usable with `isinstance`.
TAGS: dict[frozenset[Any], dict[type, int | str]] = {}
REPRESENTATIONS: dict[frozenset[Any], Via] = {}


def members(kind: Any) -> tuple[Any, ...]:
    """The cases of a union, or else the type itself."""
    return get_args(kind) if get_origin(kind) in (Union, UnionType) else (kind,)


def tags(kind: Any, *values: int | str) -> None:
    """Sets the tag of each case of a union, or the tag in front of a single class.

    A number is a byte, and cases without a value continue from the last one. A text is the name
    of a case of a Swift enum that is only `Codable`.
    """
    cases, known = members(kind), list(values)
    while len(known) < len(cases):
        known.append(int(known[-1]) + 1)
    TAGS[frozenset(cases)] = dict(zip(cases, known, strict=True))


def represent(kind: Any, via: Via) -> None:
    """Writes a class or a union as another type, wherever it occurs."""
    REPRESENTATIONS[frozenset(members(kind))] = via
