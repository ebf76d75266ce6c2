"""Week 1's values in lab's wire format."""

from functools import lru_cache
from typing import Any

from labkit import _errors
from labkit._buffers import pack_claims
from labkit._contract import FIELD_ERRORS, Contract
from labkit._values import NODE_NAMES, NODE_NUMBERS, EntryMark, NodeId
from labkit._wire import MASK, Reader, integer, raw, unsigned
from labkit.raft._types import (
    Accepted,
    AddMember,
    Applied,
    Command,
    NotLeader,
    RaftRequest,
    RaftStatus,
    Refused,
    RemoveMember,
    Restored,
    TransferLeadership,
)

_CHANGES = (AddMember, RemoveMember, TransferLeadership)


def _read_request(body: bytes) -> RaftRequest:
    reader = Reader(body)
    tag = reader.unsigned()
    if tag == 1:
        return Command(reader.unsigned(), reader.raw())
    return _CHANGES[tag - 2](NODE_NAMES[reader.integer()])


def _write_request(request: object) -> bytes:
    if isinstance(request, Command):
        return b"\1" + unsigned(request.id) + raw(request.payload)
    if isinstance(request, _CHANGES):
        return unsigned(2 + _CHANGES.index(type(request))) + integer(NODE_NUMBERS[request.node])
    raise _errors.wrong_argument("request", "Command | AdminRequest", request)


def _write_reply(reply: object) -> bytes:
    if isinstance(reply, Accepted):
        return b"\1" + integer(reply.index) + integer(reply.term)
    if isinstance(reply, NotLeader):
        return b"\2" + integer(NODE_NUMBERS[reply.hint])
    if isinstance(reply, Refused):
        return b"\3"
    raise _errors.wrong_argument("reply", "Accepted | NotLeader | Refused", reply)


# Every node applies the same commands at about the same time.
_command_id = lru_cache(maxsize=256)(unsigned)


def _write_output(output: object) -> bytes:
    if isinstance(output, Applied):
        entry = integer(output.index) + integer(output.term)
        if output.command is None:
            return b"\1" + entry
        return b"\2" + entry + _command_id(output.command.id)
    if isinstance(output, Restored):
        return b"\3" + integer(output.index) + raw(output.snapshot)
    raise _errors.wrong_argument("output", "Applied | Restored", output)


@lru_cache(maxsize=256)
def _bits(*nodes: NodeId) -> int:
    bits = sum(1 << NODE_NUMBERS[node] >> 1 for node in set(nodes))
    # The field is signed.
    return bits - (bits >> 63 << 64)


_NO_ENTRY = EntryMark(0, 0)


def _claims(node: Any) -> bytes:
    status = node.status()
    if not isinstance(status, RaftStatus):
        raise _errors.wrong_result("status()", "RaftStatus", status)
    snapshot, last = status.snapshot_index, status.last_index
    if type(snapshot) is not int or type(last) is not int:
        raise _errors.wrong_field(status)
    mark = (last > snapshot and node.entry(last)) or _NO_ENTRY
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
        match mark:
            case EntryMark(int(), int()):
                raise _errors.wrong_field(status) from None
        raise _errors.wrong_result("entry()", "EntryMark(int, int) | None", mark) from None


CONTRACT = Contract(_read_request, _write_request, _write_reply, _write_output, _claims)
