"""Week 1's values in lab's wire format."""

from dataclasses import replace
from typing import Any

from labkit import _errors
from labkit._contract import FIELD_ERRORS, NODE, NODE_SET, check_entry, derive, status_fields
from labkit._native import write_claims
from labkit._schema import tags
from labkit._values import EntryMark
from labkit.raft._types import RaftOutput, RaftReply, RaftRequest, RaftStatus

tags(RaftRequest, 1)
tags(RaftReply, 1)
tags(RaftOutput, 1)

_FIELDS = status_fields(RaftStatus, vote=NODE, leader=NODE, members=NODE_SET)
_NO_ENTRY = EntryMark(0, 0)
_DERIVED = derive(RaftRequest, RaftReply, RaftOutput, RaftStatus)
_STATUS = _DERIVED.codecs["status"]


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


CONTRACT = replace(_DERIVED, claims=_claims)
