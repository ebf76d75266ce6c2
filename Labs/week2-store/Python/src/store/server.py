"""A node of a leaderless store (DeCandia and others, "Dynamo", 2007, 4.5)."""

from labkit import Disk, NodeId, Token
from labkit.placement import PlacementHash
from labkit.store import (
    REPLICAS,
    Get,
    Locate,
    MembershipView,
    Put,
    Replicas,
    StoreContext,
    StoreNode,
    StoreRequest,
    StoreStatus,
)

from store.hash_ring import HashRing
from store.messages import Message, Read, ReadReply, Replicate, Replicated
from store.record import Record

# Fires when it is time to resend to the replicas that have not replied.
RETRY_TIMER = "retry"


class StoreServer(StoreNode[Message]):
    """Any node accepts any request, and contacts the key's replicas."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.ring = HashRing(PlacementHash())
        for member in members:
            self.ring.add(member, 1)
        # This node's records, by key.
        self.records: dict[str, Record] = {}

    def status(self) -> StoreStatus:
        """Shown in diagrams and never checked. `open` is the number of pending client requests."""
        return StoreStatus(keys=len(self.records), open=0)

    def replicas(self, key: str) -> list[NodeId]:
        """The nodes that hold a key's replicas."""
        return self.ring.preference_list(key, REPLICAS)

    # Events

    def start(self, disk: Disk, context: StoreContext) -> None:
        """Called on every start and restart. `disk` holds what was persisted before."""
        raise NotImplementedError

    def timer_fired(self, timer: str, context: StoreContext) -> None:
        """Called when a timer fires. Setting a running timer replaces its deadline."""
        raise NotImplementedError

    def handle(self, request: StoreRequest, token: Token, context: StoreContext) -> None:
        match request:
            case Get():
                self.read(request, token, context)
            case Put():
                self.write(request, token, context)
            case Locate(key):
                context.reply(Replicas(self.replicas(key)), to=token)
            case MembershipView():
                self.adopt(request, token, context)

    def receive(self, message: Message, sender: NodeId, context: StoreContext) -> None:
        match message:
            case Read():
                self.on_read(message, sender, context)
            case ReadReply():
                self.on_read_reply(message, sender, context)
            case Replicate():
                self.on_replicate(message, sender, context)
            case Replicated():
                self.on_replicated(message, sender, context)
            case _:
                raise NotImplementedError(f"receive({type(message).__name__})")

    # Client requests

    def read(self, get: Get, token: Token, context: StoreContext) -> None:
        """Handles a get: ask the key's replicas, and reply once a quorum has responded."""
        raise NotImplementedError

    def write(self, put: Put, token: Token, context: StoreContext) -> None:
        """Handles a put or a deletion: replicate it, and reply once a quorum has persisted it."""
        raise NotImplementedError

    def adopt(self, view: MembershipView, token: Token, context: StoreContext) -> None:
        """Handles a view (stage 2F): the current members and, during a change, the next ones.

        Reply once the new owners have confirmed every record that this node must transfer.
        """
        raise NotImplementedError

    # Messages from other nodes

    def on_read(self, request: Read, sender: NodeId, context: StoreContext) -> None:
        raise NotImplementedError

    def on_read_reply(self, reply: ReadReply, replica: NodeId, context: StoreContext) -> None:
        raise NotImplementedError

    def on_replicate(self, request: Replicate, sender: NodeId, context: StoreContext) -> None:
        raise NotImplementedError

    def on_replicated(self, reply: Replicated, replica: NodeId, context: StoreContext) -> None:
        raise NotImplementedError
