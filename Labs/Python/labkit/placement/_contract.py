"""What the tests ask a placement's probe."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Annotated, TypeAlias

from labkit._schema import Via, tags
from labkit._values import NodeId
from labkit.placement._hash import PlacementHash

# A placement's members are only names, so there can be more of them than a world has nodes.
NUMBERS: dict[NodeId, int] = {f"n{number}": number for number in range(1, 1000)}
_NUMBERS_OR_ZERO = {None: 0} | NUMBERS
_NAMES = tuple(_NUMBERS_OR_ZERO)
_Member: TypeAlias = Annotated[NodeId, Via(int, NUMBERS.__getitem__, _NAMES.__getitem__)]
_Owner: TypeAlias = Annotated[
    NodeId | None, Via(int, _NUMBERS_OR_ZERO.__getitem__, _NAMES.__getitem__)
]


@dataclass(frozen=True, slots=True)
class KeyRange:
    """`count` keys of the form "user17", numbered from `first`."""

    first: int
    count: int

    def names(self) -> list[str]:
        return [f"user{number}" for number in range(self.first, self.first + self.count)]


@dataclass(frozen=True, slots=True)
class Reset:
    """Start again with a placement that has no nodes."""

    hasher: PlacementHash


@dataclass(frozen=True, slots=True)
class AddNode:
    """Add a node, or change its weight."""

    node: _Member
    weight: int


@dataclass(frozen=True, slots=True)
class RemoveNode:
    """Remove a node."""

    node: _Member


@dataclass(frozen=True, slots=True)
class GetOwners:
    """Look up the owner of each key."""

    keys: KeyRange


@dataclass(frozen=True, slots=True)
class GetPreferenceLists:
    """Look up a preference list of `count` nodes for each key."""

    keys: KeyRange
    count: int


@dataclass(frozen=True, slots=True)
class Done:
    """The placement has been changed."""


@dataclass(frozen=True, slots=True)
class Owners:
    """The result of `GetOwners`."""

    owners: Sequence[_Owner]


@dataclass(frozen=True, slots=True)
class PreferenceLists:
    """The result of `GetPreferenceLists`."""

    lists: Sequence[Sequence[_Member]]


PlacementRequest: TypeAlias = Reset | AddNode | RemoveNode | GetOwners | GetPreferenceLists
PlacementReply: TypeAlias = Done | Owners | PreferenceLists

tags(PlacementRequest, 0x30)
tags(PlacementReply, 0x35)
