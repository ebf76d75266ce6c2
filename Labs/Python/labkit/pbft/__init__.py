"""Stages BC and BD: Practical Byzantine Fault Tolerance (Castro and Liskov, OSDI 1999)."""

from labkit.pbft._messages import (
    Certificate,
    Commit,
    NewView,
    PBFTMessage,
    Prepare,
    PrePrepare,
    Reply,
    RequestMessage,
    ViewChange,
    ViewChangeMessage,
)
from labkit.pbft._node import (
    MAX_DELAY_MS,
    MAX_TIMEOUT_MS,
    MIN_TIMEOUT_MS,
    PROGRESS_MS,
    PBFTContext,
    PBFTExecution,
    PBFTNode,
    PBFTNumber,
    PBFTStatus,
)
from labkit.pbft._requests import NULL_DIGEST, Assignment, Digest, Request
from labkit.pbft._signed import Signed, forge, sign

__all__ = [
    "MAX_DELAY_MS",
    "MAX_TIMEOUT_MS",
    "MIN_TIMEOUT_MS",
    "NULL_DIGEST",
    "PROGRESS_MS",
    "Assignment",
    "Certificate",
    "Commit",
    "Digest",
    "NewView",
    "PBFTContext",
    "PBFTExecution",
    "PBFTMessage",
    "PBFTNode",
    "PBFTNumber",
    "PBFTStatus",
    "PrePrepare",
    "Prepare",
    "Reply",
    "Request",
    "RequestMessage",
    "Signed",
    "ViewChange",
    "ViewChangeMessage",
    "forge",
    "sign",
]
