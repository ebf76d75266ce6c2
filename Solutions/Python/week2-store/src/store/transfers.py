"""Moves records to their new owners when the members change (Dynamo, 4.9)."""

from collections import deque

from labkit import NodeId
from labkit.store import StoreContext

from store.messages import HandOff, Transfer, TransferReply
from store.storage import Storage

# How many records are in flight to one new owner at a time.
WINDOW = 20


class Transfers:
    """The keys that new owners have not confirmed yet."""

    def __init__(self, storage: Storage) -> None:
        self.storage = storage
        self.in_flight: dict[NodeId, list[str]] = {}
        self.waiting: dict[NodeId, deque[str]] = {}

    @property
    def is_done(self) -> bool:
        return not any(self.in_flight.values())

    def plan(self) -> None:
        """Lists the keys for each new owner. Called for each new view, and after a crash."""
        membership = self.storage.membership
        keys: dict[NodeId, list[str]] = {}
        if membership.is_changing:
            for key in sorted(self.storage.records):
                for owner in membership.new_owners(key):
                    if owner != self.storage.id:
                        keys.setdefault(owner, []).append(key)
        self.in_flight = {owner: each[:WINDOW] for owner, each in keys.items()}
        self.waiting = {owner: deque(each[WINDOW:]) for owner, each in keys.items()}

    def send_all(self, context: StoreContext) -> None:
        """Sends or resends the records that are in flight."""
        for owner, keys in self.in_flight.items():
            for key in keys:
                self.send(key, owner, context)

    def send(self, key: str, owner: NodeId, context: StoreContext) -> None:
        view = self.storage.membership.view
        context.send(Transfer(key, self.storage.known(key), view.number), to=owner)

    def on_reply(self, reply: TransferReply, owner: NodeId, context: StoreContext) -> None:
        # The owner may have confirmed the key in an earlier change, and have dropped it since.
        is_current = reply.view == self.storage.membership.view.number
        if not is_current or reply.key not in self.in_flight.get(owner, ()):
            return
        self.in_flight[owner].remove(reply.key)
        if self.waiting[owner]:
            key = self.waiting[owner].popleft()
            self.in_flight[owner].append(key)
            self.send(key, owner, context)

    def drop_moved_records(self, context: StoreContext) -> None:
        """Once a change is closed, drops the keys of which this node is no longer a replica."""
        storage = self.storage
        moved = sorted(key for key in storage.records if not storage.is_replica(key))
        if moved:
            # Dropping a record loses this node's last counter for the key.
            storage.replace_issuer(context)
        for key in moved:
            # This node may have the only copy of a write that arrived after the transfer.
            if key in storage.late_keys:
                replica = storage.membership.holders(key)[0]
                storage.merge_hint(replica, key, storage.known(key), context)
                context.send(HandOff(key, storage.hints[replica][key]), to=replica)
            storage.drop(key, context)
