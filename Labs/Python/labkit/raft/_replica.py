"""The state machine that stages 1D and 1F put on top of a student's Raft."""

from dataclasses import dataclass
from typing import Any

from labkit import _errors, _wire
from labkit._context import NO_RESULT, PartResult
from labkit._node import Disk, Message
from labkit._values import EntryMark, NodeId, Token
from labkit.raft._contract import CONTRACT
from labkit.raft._node import LogNode, RaftNode
from labkit.raft._types import (
    Applied,
    RaftContext,
    RaftOutput,
    RaftReply,
    RaftRequest,
    RaftStatus,
)

COMPACTION_ENTRIES = 32
"""`Replica` calls `compact` when the log holds this many applied entries."""
MAX_APPLIED_ENTRIES = 4 * COMPACTION_ENTRIES
"""The most applied entries that a log may hold from stage 1D on."""


@dataclass(slots=True)
class Ledger:
    """The last applied index, and a digest of the applied commands in their order."""

    index: int = 0
    digest: int = 0

    def apply(self, output: RaftOutput) -> None:
        """Applies the next entry, or restores a snapshot."""
        if isinstance(output, Applied):
            self.index += 1
            self.digest = _wire.combine(self.digest, output.command.id if output.command else 0)
            return
        reader = _wire.Reader(output.snapshot)
        try:
            self.index, self.digest = reader.integer(), reader.unsigned()
            is_valid = reader.at_end
        except IndexError:
            is_valid = False
        if not is_valid:
            raise _errors.invalid_snapshot(len(output.snapshot), output.index)

    def snapshot(self) -> bytes:
        """The state as bytes."""
        return _wire.integer(self.index) + _wire.unsigned(self.digest)


class Replica(LogNode[Message, RaftRequest, RaftReply]):
    """Passes a Raft node's outputs to a `Ledger`, and compacts its log."""

    _contract = CONTRACT
    _shown_attribute = "consensus"

    def __init__(self, consensus: RaftNode[Message]) -> None:
        self.consensus = consensus
        self.ledger = Ledger()
        self._is_due = False

    def status(self) -> RaftStatus:
        """The Raft node's status."""
        return self.consensus.status()

    def entry(self, index: int) -> EntryMark | None:
        """An entry of the Raft node's log."""
        return self.consensus.entry(index)

    def start(self, disk: Disk, context: RaftContext) -> None:
        """Passes the event on."""
        self._finish(context.run(self.consensus.start, disk), context)

    def receive(self, message: Message, sender: NodeId, context: RaftContext) -> None:
        """Passes the event on."""
        self._finish(context.run(self.consensus.receive, message, sender), context)

    def timer_fired(self, timer: Any, context: RaftContext) -> None:
        """Passes the event on."""
        self._finish(context.run(self.consensus.timer_fired, timer), context)

    def handle(self, request: RaftRequest, token: Token, context: RaftContext) -> None:
        """Passes the event on."""
        self._finish(context.run(self.consensus.handle, request, token), context)

    def _finish(self, result: PartResult[RaftReply, RaftOutput], context: RaftContext) -> None:
        if result is NO_RESULT and not self._is_due:
            return
        for reply, token in result.replies:
            context.reply(reply, token)
        for output in result.outputs:
            context.output(output)
            self.ledger.apply(output)
        self._is_due = self.ledger.index - self.status().snapshot_index >= COMPACTION_ENTRIES
        if self._is_due:
            context.run(self.consensus.compact, self.ledger.index, self.ledger.snapshot())
