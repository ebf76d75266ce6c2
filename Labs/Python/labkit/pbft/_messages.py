"""What replicas and clients send to each other (PBFT, section 4).

A sequence in a field is stored as a tuple. So every value is hashable, equals its copy at the
receiver, and cannot change after it was signed.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Annotated, TypeAlias

from labkit._schema import TERMINATED, tags
from labkit.pbft._requests import Assignment, Request
from labkit.pbft._signed import Signed


@dataclass(frozen=True, slots=True)
class RequestMessage:
    """A request, signed by its client."""

    request: Signed[Request]


@dataclass(frozen=True, slots=True)
class PrePrepare:
    """The primary's proposal. `request` is signed by its client, or is None for the null request.

    The primary's signature covers only `assignment`, whose digest ties the two together.
    """

    assignment: Signed[Assignment]
    request: Signed[Request] | None


@dataclass(frozen=True, slots=True)
class Prepare:
    """A backup's signed vote for the primary's assignment."""

    vote: Signed[Assignment]


@dataclass(frozen=True, slots=True)
class Commit:
    """The sender has a certificate. This message is not signed, because it is never forwarded."""

    assignment: Assignment


@dataclass(frozen=True, slots=True)
class Reply:
    """To a client: the total right after its request with this timestamp was executed."""

    view: int
    timestamp: int
    total: int


@dataclass(frozen=True, slots=True)
class Certificate:
    """Proves that a request was prepared: 2f different backups signed the proposed assignment."""

    pre_prepare: PrePrepare
    prepares: Annotated[Sequence[Signed[Assignment]], TERMINATED]

    def __post_init__(self) -> None:
        object.__setattr__(self, "prepares", tuple(self.prepares))


@dataclass(frozen=True, slots=True)
class ViewChange:
    """A replica's vote to move to `view`, with its newest certificate for each sequence number."""

    view: int
    certificates: Annotated[Sequence[Certificate], TERMINATED]

    def __post_init__(self) -> None:
        object.__setattr__(self, "certificates", tuple(self.certificates))


@dataclass(frozen=True, slots=True)
class ViewChangeMessage:
    """A view change, signed by the replica that asks for it."""

    vote: Signed[ViewChange]


@dataclass(frozen=True, slots=True)
class NewView:
    """A primary announces its view, with view changes from at least 2f + 1 different replicas.

    It has a pre-prepare for each sequence number from 1 to the highest in their certificates,
    in that order.
    """

    view: int
    view_changes: Annotated[Sequence[Signed[ViewChange]], TERMINATED]
    pre_prepares: Annotated[Sequence[PrePrepare], TERMINATED]

    def __post_init__(self) -> None:
        object.__setattr__(self, "view_changes", tuple(self.view_changes))
        object.__setattr__(self, "pre_prepares", tuple(self.pre_prepares))


PBFTMessage: TypeAlias = (
    RequestMessage | PrePrepare | Prepare | Commit | Reply | ViewChangeMessage | NewView
)
tags(PBFTMessage, "request", "prePrepare", "prepare", "commit", "reply", "viewChange", "newView")
