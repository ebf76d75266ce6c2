"""The RPCs of the paper (Figures 2 and 13) and of the thesis (3.10 and 9.6)."""

from dataclasses import dataclass
from typing import TypeAlias

from raft.log_entry import LogEntry, Snapshot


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
    round: int
    """Counts the leader's rounds of heartbeats. The reply repeats it (thesis, 6.4)."""


@dataclass(slots=True)
class InstallSnapshot:
    """The leader sends its snapshot to a follower that needs compacted entries (7)."""

    term: int
    snapshot: Snapshot
    round: int


@dataclass(slots=True)
class AppendEntriesReply:
    """The reply to AppendEntries and to InstallSnapshot."""

    term: int
    success: bool
    match_index: int
    """On success, the last index that is proved to match. Otherwise, the one to try next."""
    round: int


@dataclass(slots=True)
class PreVote:
    """A node asks whether it would get a vote, without starting a new term (thesis, 9.6)."""

    term: int
    last_log_index: int
    last_log_term: int


@dataclass(slots=True)
class PreVoteReply:
    """The reply to PreVote."""

    term: int
    vote_granted: bool


@dataclass(slots=True)
class TimeoutNow:
    """The leader tells the receiver to start an election at once (thesis, 3.10)."""

    term: int


Message: TypeAlias = (
    RequestVote
    | RequestVoteReply
    | AppendEntries
    | InstallSnapshot
    | AppendEntriesReply
    | PreVote
    | PreVoteReply
    | TimeoutNow
)
