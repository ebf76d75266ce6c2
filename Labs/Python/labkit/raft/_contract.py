"""Week 1's values in lab's wire format."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from labkit import _errors
from labkit._buffers import pack_claims
from labkit._contract import FIELD_ERRORS, check_entry, derive
from labkit._schema import Codec, UInt64, Via, represent, tags
from labkit._values import NODE_NUMBERS, EntryMark, NodeId
from labkit._wire import MASK
from labkit.raft._types import (
    Applied,
    Command,
    RaftOutput,
    RaftReply,
    RaftRequest,
    RaftStatus,
    Restored,
)


@dataclass(slots=True)
class _AppliedNothing:
    index: int
    term: int


@dataclass(slots=True)
class _AppliedCommand:
    """The checkers need no payload."""

    index: int
    term: int
    id: UInt64


def _to_wire(output: Any) -> Any:
    if not isinstance(output, Applied):
        return output
    if output.command is None:
        return _AppliedNothing(output.index, output.term)
    return _AppliedCommand(output.index, output.term, output.command.id)


def _from_wire(output: _AppliedNothing | _AppliedCommand | Restored) -> RaftOutput:
    if isinstance(output, Restored):
        return output
    command = Command(output.id) if isinstance(output, _AppliedCommand) else None
    return Applied(output.index, output.term, command)


_WireOutput = _AppliedNothing | _AppliedCommand | Restored
tags(RaftRequest, 1)
tags(RaftReply, 1)
tags(_WireOutput, 1)
represent(RaftOutput, Via(_WireOutput, _to_wire, _from_wire))


@lru_cache(maxsize=256)
def _bits(*nodes: NodeId) -> int:
    bits = sum(1 << NODE_NUMBERS[node] >> 1 for node in set(nodes))
    # The field is signed.
    return bits - (bits >> 63 << 64)


_NO_ENTRY = EntryMark(0, 0)
_STATUS = Codec(RaftStatus, "status()", is_result=True)


def _claims(node: Any) -> bytes:
    status = node.status()
    if not isinstance(status, RaftStatus):
        raise _STATUS.error(status)
    snapshot, last = status.snapshot_index, status.last_index
    if type(snapshot) is not int or type(last) is not int:
        name = "last_index" if type(snapshot) is int else "snapshot_index"
        raise _errors.wrong_field("status()", f"RaftStatus.{name}", "int", getattr(status, name))
    mark = node.entry(last) if last > snapshot else _NO_ENTRY
    try:
        return pack_claims(
            0,
            status.role,
            status.term,
            NODE_NUMBERS[status.vote],
            NODE_NUMBERS[status.leader],
            status.commit_index,
            last,
            snapshot,
            _bits(*status.members),
            snapshot + 1,
            last + 1,
            mark is not _NO_ENTRY,
            mark.term,
            mark.digest & MASK,
        )
    except FIELD_ERRORS:
        check_entry(last, mark)
        raise _STATUS.error(status) from None


CONTRACT = derive(RaftRequest, RaftReply, RaftOutput)._replace(claims=_claims, has_status=True)
