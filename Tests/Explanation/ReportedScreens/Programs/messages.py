"""The RPCs of Figure 2 of the paper, each as a request and a reply.

You may rename, split or extend these classes. In stage 1D you add InstallSnapshot (Figure 13).
"""

from dataclasses import dataclass
from typing import TypeAlias

from raft.log_entry import LogEntry


@dataclass(slots=True)
class RequestVote:
    """A candidate asks for a vote (5.2)."""

    term: int
    last_log_index: int
    last_log_term: int


@dataclass(slots=True)
class RequestVoteReply:
    """The reply to RequestVote."""

    term: int
    vote_granted: bool


@dataclass(slots=True)
class AppendEntries:
    """The leader replicates entries, or sends none as a heartbeat (5.2, 5.3)."""

    term: int
    prev_log_index: int
    prev_log_term: int
    entries: list[LogEntry]
    leader_commit: int


@dataclass(slots=True)
class AppendEntriesReply:
    """The reply to AppendEntries."""

    term: int
    success: bool
    match_index: int
    """On success, the last index that the request proved to match."""


@dataclass(slots=True)
class InstallSnapshot:
    term: int
    index: int
    last_term: int
    data: bytes


Message: TypeAlias = (
    InstallSnapshot | RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply
)
