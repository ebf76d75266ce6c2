"""The base class of replicas and clients, and what the suite exchanges with them."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Annotated, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Disk, Node
from labkit._schema import FRAMED, tags
from labkit.pbft._messages import PBFTMessage
from labkit.pbft._requests import Request

MIN_TIMEOUT_MS = 200
"""The shortest first view-change timeout that a replica may choose."""
MAX_TIMEOUT_MS = 1_000
"""The longest first view-change timeout that a replica may choose."""
MAX_DELAY_MS = 1_500
"""The longest delay of a message on a slow network."""
PROGRESS_MS = 120_000
"""Once the network is fast, the clients must have all their results within this time."""


@dataclass(frozen=True, slots=True)
class PBFTNumber:
    """In a user's request to a client, the amount to add. In the reply, the total after that."""

    value: int


@dataclass(frozen=True, slots=True)
class PBFTExecution:
    """A replica's output: it has added this request's amount to its total."""

    request: Annotated[Request, FRAMED]
    sequence: int


@dataclass(slots=True)
class PBFTStatus:
    """What diagrams show about a replica. It is never checked.

    `view` is the view that it is in or is moving to, and `executed` the last sequence number that
    it has executed.
    """

    view: int = 0
    executed: int = 0
    total: int = 0


PBFTContext: TypeAlias = Context[PBFTNumber, PBFTExecution]

tags(PBFTExecution, 0xB1)

_CONTRACT = derive(PBFTNumber, PBFTNumber, PBFTExecution, PBFTStatus, message=PBFTMessage)


class PBFTNode(Node[PBFTMessage, PBFTNumber, PBFTNumber, PBFTExecution]):
    """A replica or a client. For both, `members` lists the replicas."""

    # Every replica receives the same messages, and they are immutable.
    _contract = replace(_CONTRACT, read_message=lru_cache(maxsize=256)(_CONTRACT.read_message))

    @abstractmethod
    def status(self) -> PBFTStatus:
        """What diagrams show. It is called after every handler."""

    def start(self, disk: Disk, context: PBFTContext) -> None:
        """Correct nodes never crash in this unit, so there is nothing to load."""
