"""Week 1's requests, replies, outputs and status."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from enum import IntEnum
from typing import TypeAlias

from labkit._context import Context
from labkit._schema import NodeOrZero, UInt64
from labkit._values import NodeId


@dataclass(frozen=True, slots=True)
class Command:
    """A command for the state machine. Raft does not interpret its payload."""

    id: UInt64
    payload: bytes = b""

    def __str__(self) -> str:
        return f"#{self.id}"


@dataclass(frozen=True, slots=True)
class AddMember:
    """Make this node, which is already running, a member (1F)."""

    node: NodeId


@dataclass(frozen=True, slots=True)
class RemoveMember:
    """Remove this member, which may be the leader itself (1F)."""

    node: NodeId


@dataclass(frozen=True, slots=True)
class TransferLeadership:
    """Make this member the leader (1F)."""

    node: NodeId


@dataclass(frozen=True, slots=True)
class Accepted:
    """The entry is in the leader's log, but it is not committed yet.

    For a transfer, `index` is the last index that the target needs.
    """

    index: int
    term: int


@dataclass(frozen=True, slots=True)
class NotLeader:
    """This node did not take the request. `hint` is the leader, if it knows one."""

    hint: NodeOrZero = None


@dataclass(frozen=True, slots=True)
class Refused:
    """The leader cannot do it now, for example because another change is in progress (1F)."""


@dataclass(slots=True)
class Applied:
    """The entry at `index` was applied. `command` is None for an entry without one."""

    index: int
    term: int
    command: Command | None


@dataclass(slots=True)
class Restored:
    """The state machine was replaced by the snapshot of the entries up to `index` (1D)."""

    index: int
    snapshot: bytes


class Role(IntEnum):
    """A node's role in its current term."""

    FOLLOWER = 0
    CANDIDATE = 1
    LEADER = 2

    def __str__(self) -> str:
        return self.name

    def __bool__(self) -> bool:
        return True


@dataclass(slots=True)
class RaftStatus:
    """What a node reports to the checkers after every handler."""

    role: Role
    term: int
    vote: NodeId | None
    """The candidate that it voted for in this term."""
    leader: NodeId | None
    """This term's leader, if it knows one."""
    commit_index: int = 0
    last_index: int = 0
    snapshot_index: int = 0
    """The last index that its snapshot covers, or 0 (1D)."""
    members: Collection[NodeId] = ()
    """The members according to its log (1F)."""


AdminRequest: TypeAlias = AddMember | RemoveMember | TransferLeadership
RaftRequest: TypeAlias = Command | AdminRequest
RaftReply: TypeAlias = Accepted | NotLeader | Refused
RaftOutput: TypeAlias = Applied | Restored
RaftContext: TypeAlias = Context[RaftReply, RaftOutput]
