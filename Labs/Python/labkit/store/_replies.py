"""What a node replies to a request."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TypeAlias

from labkit._schema import tags
from labkit._values import NodeId
from labkit.store._versions import CausalContext, StoreVersion


@dataclass(frozen=True, slots=True)
class Found:
    """To a get: the key's versions, and the context for the next write. You may omit deletions."""

    versions: Sequence[StoreVersion]
    context: CausalContext


@dataclass(frozen=True, slots=True)
class Stored:
    """To a put: a quorum has persisted the write."""


@dataclass(frozen=True, slots=True)
class Failed:
    """To a get: too few replicas replied. To a put: it has not taken effect, and never will."""


@dataclass(frozen=True, slots=True)
class Unknown:
    """To a put: too few replicas replied. It may have taken effect, or may do so later."""


@dataclass(frozen=True, slots=True)
class Replicas:
    """To `Locate`: the key's replicas among the members of this node's view."""

    nodes: Sequence[NodeId]


@dataclass(frozen=True, slots=True)
class Settled:
    """To a view: this node uses it, and the new owners have persisted what it had to transfer."""

    number: int


StoreReply: TypeAlias = Found | Stored | Failed | Unknown | Replicas | Settled

tags(StoreReply, 0x43, 0x44, 0x45, 0x46, 0x47, 0x49)
