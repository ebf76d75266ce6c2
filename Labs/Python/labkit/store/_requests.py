"""What clients and the view service ask of a node. Any node can get any request."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TypeAlias

from labkit._schema import tags
from labkit._values import NodeId
from labkit.store._bounds import REPLICAS
from labkit.store._versions import CausalContext, StoreVersion


@dataclass(frozen=True, slots=True)
class Strict:
    """A quorum of `count` of the key's own replicas."""

    count: int


@dataclass(frozen=True, slots=True)
class Sloppy:
    """A quorum of `count` nodes, which may include fallback replicas (stage 2E)."""

    count: int


@dataclass(frozen=True, slots=True)
class Linearizable:
    """A majority of the key's own replicas, which must behave like a single copy (stage 2G)."""

    @property
    def count(self) -> int:
        return REPLICAS // 2 + 1


Quorum: TypeAlias = Strict | Sloppy | Linearizable


@dataclass(frozen=True, slots=True)
class Get:
    """Read a key. `quorum` is R."""

    key: str
    quorum: Quorum


@dataclass(frozen=True, slots=True)
class Put:
    """Write a version, which replaces every version that `context` covers. `quorum` is W."""

    key: str
    version: StoreVersion
    context: CausalContext
    quorum: Quorum


@dataclass(frozen=True, slots=True)
class Locate:
    """List the nodes that hold a key's replicas."""

    key: str


@dataclass(frozen=True, slots=True)
class MembershipView:
    """The members of the store (stage 2F). The view service resends it until it is settled."""

    number: int
    """Counts the views, from 1. A node's initial members are view 0."""
    members: Sequence[NodeId]
    next: Sequence[NodeId] | None = None
    """The members after the change that is open, or None if no change is open."""


StoreRequest: TypeAlias = Get | Put | Locate | MembershipView

tags(Quorum, 0)
tags(StoreRequest, 0x40, 0x41, 0x42, 0x48)
