"""A node of a leaderless store (DeCandia and others, "Dynamo", 2007, 4.5)."""

from labkit import Disk, NodeId, Token
from labkit.store import (
    Get,
    Locate,
    MembershipView,
    Put,
    Replicas,
    Settled,
    StoreContext,
    StoreNode,
    StoreRequest,
    StoreStatus,
)

from store.anti_entropy import AntiEntropy
from store.coordinator import RETRY_TIMER, Coordinator
from store.handoff import confirm_hint, hand_off_hints
from store.membership import Membership
from store.messages import (
    Compare,
    Exchange,
    Forward,
    HandOff,
    HandOffReply,
    Message,
    Offer,
    Outcome,
    Read,
    ReadReply,
    Ready,
    Repair,
    Replicate,
    Replicated,
    StoreHint,
    Transfer,
    TransferReply,
)
from store.storage import Storage
from store.transfers import Transfers

# Drives hinted handoff, transfers and anti-entropy.
SYNC_TIMER = "sync"
SYNC_INTERVAL_MS = 2000


class StoreServer(StoreNode[Message]):
    """Any node accepts any request, and contacts the key's replicas."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.storage = Storage(node_id, members)
        self.coordinator = Coordinator(self.storage)
        self.anti_entropy = AntiEntropy(self.storage)
        self.transfers = Transfers(self.storage)
        # The view service's request, while it waits for this node to settle a view.
        self.view_token: Token | None = None

    def status(self) -> StoreStatus:
        hints = sum(map(len, self.storage.hints.values()))
        return StoreStatus(len(self.storage.records), len(self.coordinator.operations), hints)

    def start(self, disk: Disk, context: StoreContext) -> None:
        self.storage.load(disk)
        self.coordinator.start(context)
        self.transfers.plan()
        # The crash has erased which keys changed after their transfer, so any of them may have.
        self.storage.late_keys = set(self.storage.records)
        context.set_timer(SYNC_TIMER, after_ms=SYNC_INTERVAL_MS)

    def timer_fired(self, timer: str, context: StoreContext) -> None:
        if timer == RETRY_TIMER:
            self.coordinator.on_retry_timer(context)
            return
        hand_off_hints(self.storage, context)
        self.answer_if_settled(context)
        self.transfers.send_all(context)
        self.anti_entropy.start_round(context)
        context.set_timer(SYNC_TIMER, after_ms=SYNC_INTERVAL_MS)

    def handle(self, request: StoreRequest, token: Token, context: StoreContext) -> None:
        match request:
            case Get():
                self.coordinator.read(request, token, context)
            case Put():
                self.coordinator.write(request, token, context)
            case Locate(key):
                context.reply(Replicas(self.storage.membership.holders(key)), to=token)
            case MembershipView(number):
                if number > self.storage.membership.view.number:
                    self.adopt(request, context)
                # A delayed copy of an older view needs no reply.
                if number == self.storage.membership.view.number:
                    self.view_token = token
                self.answer_if_settled(context)

    def receive(self, message: Message, sender: NodeId, context: StoreContext) -> None:
        storage = self.storage
        match message:
            case Read():
                context.send(ReadReply(storage.known(message.key), message.operation), to=sender)
            case ReadReply():
                self.coordinator.on_read_reply(message, sender, context)
            case Replicate():
                # The sender counts on this node as a replica, even if their views differ.
                storage.merge(message.key, message.record, context)
                context.send(Replicated(message.operation), to=sender)
            case Replicated():
                self.coordinator.on_replicated(message, sender, context)
            case Compare():
                self.anti_entropy.on_compare(message, sender, context)
            case Exchange():
                self.anti_entropy.on_exchange(message, sender, context)
            case Offer():
                self.coordinator.on_offer(message, sender, context)
            case Ready():
                self.coordinator.on_ready(message, sender, context)
            case Forward():
                self.coordinator.on_forward(message, sender, context)
            case Outcome():
                self.coordinator.on_outcome(message, context)
            case Repair(key, record) if storage.is_replica(key):
                storage.merge(key, record, context)
            case StoreHint(key, record, replica, operation):
                storage.merge_hint(replica, key, record, context)
                context.send(Replicated(operation), to=sender)
            case HandOff(key, record) if storage.is_replica(key):
                storage.merge(key, record, context)
                context.send(HandOffReply(key, record), to=sender)
            case HandOffReply(key, record):
                confirm_hint(storage, sender, key, record, context)
                self.answer_if_settled(context)
            case Transfer(key, record, view) if storage.is_replica(key):
                storage.merge(key, record, context)
                context.send(TransferReply(key, view), to=sender)
            case TransferReply():
                self.transfers.on_reply(message, sender, context)
                self.answer_if_settled(context)

    def adopt(self, view: MembershipView, context: StoreContext) -> None:
        self.storage.membership = Membership(view)
        if view.next is None:
            self.transfers.drop_moved_records(context)
        # After a crash before this point, the view service's next request repeats the drop.
        self.storage.persist_view(context)
        self.anti_entropy.rebuild_trees()
        self.storage.late_keys.clear()
        self.transfers.plan()
        self.transfers.send_all(context)
        self.coordinator.restart_reads(context)

    def answer_if_settled(self, context: StoreContext) -> None:
        if self.view_token is None or not self.transfers.is_done:
            return
        view = self.storage.membership.view
        # A node that has left may be switched off once it settles, so it must not hold any hints.
        has_left = view.next is None and self.storage.id not in view.members
        if not (has_left and self.storage.hints):
            context.reply(Settled(view.number), to=self.view_token)
            self.view_token = None
