"""Week 1's values in lab's wire format."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, TypeAlias

from labkit import _errors
from labkit._contract import FIELD_ERRORS, NODE, NODE_SET, check_entry, derive, status_fields
from labkit._native import write_claims
from labkit._schema import Codec, UInt64, Via, represent, tags
from labkit._values import EntryMark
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
    index: int
    term: int
    id: UInt64


@dataclass(slots=True)
class _AppliedPayload:
    index: int
    term: int
    id: UInt64
    payload: bytes


def _to_wire(output: Any) -> Any:
    if not isinstance(output, Applied):
        return output
    if output.command is None:
        return _AppliedNothing(output.index, output.term)
    if output.command.payload:
        return _AppliedPayload(output.index, output.term, output.command.id, output.command.payload)
    return _AppliedCommand(output.index, output.term, output.command.id)


def _from_wire(output: _WireOutput) -> RaftOutput:
    if isinstance(output, Restored):
        return output
    if isinstance(output, _AppliedPayload):
        return Applied(output.index, output.term, Command(output.id, output.payload))
    command = Command(output.id) if isinstance(output, _AppliedCommand) else None
    return Applied(output.index, output.term, command)


_WireOutput: TypeAlias = _AppliedNothing | _AppliedCommand | Restored | _AppliedPayload
tags(RaftRequest, 1)
tags(RaftReply, 1)
tags(_WireOutput, 1)
represent(RaftOutput, Via(_WireOutput, _to_wire, _from_wire))


_FIELDS = status_fields(RaftStatus, vote=NODE, leader=NODE, members=NODE_SET)
_NO_ENTRY = EntryMark(0, 0)
_STATUS = Codec(RaftStatus, "status()", is_result=True)


def _claims(node: Any) -> None:
    status = node.status()
    if not isinstance(status, RaftStatus):
        raise _STATUS.error(status)
    snapshot, last = status.snapshot_index, status.last_index
    if type(snapshot) is not int or type(last) is not int:
        name = "last_index" if type(snapshot) is int else "snapshot_index"
        raise _errors.wrong_field("status()", f"RaftStatus.{name}", "int", getattr(status, name))
    mark = node.entry(last) if last > snapshot else _NO_ENTRY
    try:
        write_claims(status, _FIELDS, snapshot, last, mark.term, mark.digest)
    except FIELD_ERRORS:
        check_entry(last, mark)
        raise _STATUS.error(status) from None


CONTRACT = replace(derive(RaftRequest, RaftReply, RaftOutput), claims=_claims, has_status=True)
