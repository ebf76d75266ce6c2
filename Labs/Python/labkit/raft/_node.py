"""The base classes of nodes with a Raft log."""

from abc import abstractmethod

from labkit._context import Reply
from labkit._errors import MissingHandlerError
from labkit._node import Message, Node, Request
from labkit._values import EntryMark, Token
from labkit.raft._contract import CONTRACT
from labkit.raft._types import (
    AdminRequest,
    Command,
    RaftContext,
    RaftOutput,
    RaftReply,
    RaftRequest,
    RaftStatus,
)


class LogNode(Node[Message, Request, Reply, RaftOutput]):
    """A node that shows a Raft status and log to the checkers."""

    @abstractmethod
    def status(self) -> RaftStatus:
        """What the checkers read after every handler."""

    @abstractmethod
    def entry(self, index: int) -> EntryMark | None:
        """The term and digest of an entry that is still in the log. Indices start at 1."""


class RaftNode(LogNode[Message, RaftRequest, RaftReply]):
    """A node that runs Raft."""

    _contract = CONTRACT

    def propose(self, command: Command, token: Token, context: RaftContext) -> None:
        """Handles a client's command (1B)."""
        raise MissingHandlerError("propose", type(self))

    def compact(self, index: int, snapshot: bytes, context: RaftContext) -> None:
        """Replaces the log up to `index` with the state machine's snapshot (1D)."""
        raise MissingHandlerError("compact", type(self))

    def administer(self, request: AdminRequest, token: Token, context: RaftContext) -> None:
        """Handles a membership change or a leadership transfer (1F)."""
        raise MissingHandlerError("administer", type(self))

    def handle(self, request: RaftRequest, token: Token, context: RaftContext) -> None:
        """Calls `propose` or `administer`."""
        if isinstance(request, Command):
            self.propose(request, token, context)
        else:
            self.administer(request, token, context)
