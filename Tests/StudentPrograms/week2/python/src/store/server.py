"""A leaderless store in which the coordinator never forwards."""

import logging
from collections import defaultdict
from dataclasses import dataclass, field
from functools import reduce

from labkit import Disk, NodeId, Token
from labkit.placement import PlacementHash
from labkit.store import (
    REPLICAS,
    Failed,
    Found,
    Get,
    Locate,
    Put,
    Replicas,
    StoreContext,
    Stored,
    StoreNode,
    StoreRequest,
    StoreStatus,
    Unknown,
)

from store.hash_ring import HashRing
from store.messages import Message, Read, ReadReply, Replicate, Replicated
from store.record import Record

log = logging.getLogger(__name__)
RETRY_S = 0.2
TIMEOUT_S = 2.5


@dataclass
class Op:
    message: Read | Replicate
    token: Token | None
    needed: int
    deadline: float
    replies: dict[NodeId, Record | None] = field(default_factory=dict)


class StoreServer(StoreNode[Message]):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.log = log.getChild(node_id)
        self.ring = HashRing(PlacementHash())
        for member in members:
            self.ring.add(member)
        self.records: defaultdict[str, Record] = defaultdict(Record)
        self.ops: dict[str, Op] = {}

    def status(self) -> StoreStatus:
        return StoreStatus(keys=len(self.records), open=len(self.ops))

    def replicas(self, key: str) -> list[NodeId]:
        return self.ring.preference_list(key, REPLICAS)

    def start(self, disk: Disk, ctx: StoreContext) -> None:
        self.records.update(disk)
        self.log.info("loaded %d keys", len(self.records))

    def handle(self, request: StoreRequest, token: Token, ctx: StoreContext) -> None:
        op_id = f"{ctx.randint(0, 2**64):x}"
        match request:
            case Locate(key):
                return ctx.reply(Replicas(self.replicas(key)), to=token)
            case Get(key, quorum):
                message = Read(key, op_id)
            case Put(key, version, seen, quorum):
                message = Replicate(key, Record.of(version, seen), op_id)
            case _:
                raise NotImplementedError
        self.ops[op_id] = Op(message, token, quorum.count, ctx.uptime_ms + TIMEOUT_S * 1000)
        self.fan_out(op_id, ctx)

    def fan_out(self, op_id: str, ctx: StoreContext) -> None:
        op = self.ops[op_id]
        ctx.send(op.message, to=(n for n in self.replicas(op.message.key) if n not in op.replies))
        ctx.set_timer(op_id, after_ms=RETRY_S * 1000)

    def timer_fired(self, op_id: str, ctx: StoreContext) -> None:
        op = self.ops[op_id]
        if op.token is None:
            return self.close(op_id, ctx)
        if ctx.uptime_ms < op.deadline:
            return self.fan_out(op_id, ctx)
        self.log.warning("%s timed out with %d replies", op_id, len(op.replies))
        ctx.reply(Failed() if isinstance(op.message, Read) else Unknown(), to=op.token)
        del self.ops[op_id]

    def receive(self, message: Message, sender: NodeId, ctx: StoreContext) -> None:
        match message:
            case Read(key, op_id):
                ctx.send(ReadReply(self.records[key], op_id), to=sender)
            case Replicate(key, record, op_id):
                self.records[key] = self.records[key].merged(record)
                ctx.persist(key, self.records[key])
                ctx.send(Replicated(op_id), to=sender)
            case ReadReply(record, op_id) if op := self.ops.get(op_id):
                op.replies[sender] = record
                merged = reduce(Record.merged, op.replies.values())
                if op.token and len(op.replies) >= op.needed:
                    ctx.reply(Found(merged.siblings(), merged.context()), to=op.token)
                    op.token = None
                stale = [node for node, theirs in op.replies.items() if theirs != merged]
                ctx.send(Replicate(op.message.key, merged, "repair"), to=stale)
                if op.token is None and len(op.replies) == REPLICAS:
                    self.close(op_id, ctx)
            case Replicated(op_id) if op := self.ops.get(op_id):
                op.replies[sender] = None
                if len(op.replies) >= op.needed:
                    ctx.reply(Stored(), to=op.token)
                    self.close(op_id, ctx)

    def close(self, op_id: str, ctx: StoreContext) -> None:
        del self.ops[op_id]
        ctx.cancel_timer(op_id)
