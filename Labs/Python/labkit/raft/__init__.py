"""Week 1: what a Raft node is asked, and what it replies, outputs and reports."""

from labkit.raft._node import RaftNode
from labkit.raft._replica import COMPACTION_ENTRIES, MAX_APPLIED_ENTRIES, Ledger, Replica
from labkit.raft._types import (
    Accepted,
    AddMember,
    AdminRequest,
    Applied,
    Command,
    NotLeader,
    RaftContext,
    RaftOutput,
    RaftReply,
    RaftRequest,
    RaftStatus,
    Refused,
    RemoveMember,
    Restored,
    Role,
    TransferLeadership,
)

__all__ = [
    "COMPACTION_ENTRIES",
    "MAX_APPLIED_ENTRIES",
    "Accepted",
    "AddMember",
    "AdminRequest",
    "Applied",
    "Command",
    "Ledger",
    "NotLeader",
    "RaftContext",
    "RaftNode",
    "RaftOutput",
    "RaftReply",
    "RaftRequest",
    "RaftStatus",
    "Refused",
    "RemoveMember",
    "Replica",
    "Restored",
    "Role",
    "TransferLeadership",
]
