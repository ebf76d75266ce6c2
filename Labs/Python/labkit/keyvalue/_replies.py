"""What the service replies."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, TypeAlias

from labkit._schema import Via, tags
from labkit.raft import NotLeader


@dataclass(frozen=True, slots=True)
class Value:
    """The reply to `Get`. None means that the key is absent."""

    value: str | None


@dataclass(frozen=True, slots=True)
class Done:
    """The reply to `Put`, `Append` and `Delete`."""


@dataclass(frozen=True, slots=True)
class Swapped:
    """The reply to `CompareAndSet`."""

    # Any true value counts as True.
    succeeded: Annotated[bool, Via(bool, bool, bool, shape=("bool",))]


@dataclass(frozen=True, slots=True)
class Unknown:
    """This node took the request, but can no longer tell whether it will take effect."""


@dataclass(frozen=True, slots=True)
class Stale:
    """The session has moved on to a later operation."""


KeyValueReply: TypeAlias = Value | Done | Swapped | NotLeader | Unknown | Stale
tags(KeyValueReply, 1)
