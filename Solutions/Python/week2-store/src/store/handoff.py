"""Hinted handoff: delivers the records that this node keeps for others (Dynamo, 4.6)."""

from labkit import NodeId
from labkit.store import StoreContext

from store.messages import HandOff
from store.record import Record
from store.storage import Storage

# How many hints are in flight to one node at a time.
WINDOW = 20
# After so many rounds without a confirmation, the other replicas get a hint too.
STUCK_ROUNDS = 3


def hand_off_hints(storage: Storage, context: StoreContext) -> None:
    readdress_hints(storage, context)
    share_stuck_hints(storage, context)
    for replica, hints in sorted(storage.hints.items()):
        for key in sorted(hints)[:WINDOW]:
            context.send(HandOff(key, hints[key]), to=replica)


def confirm_hint(
    storage: Storage, replica: NodeId, key: str, record: Record, context: StoreContext
) -> None:
    """Drops a hint that has been delivered, unless it has received a newer write since."""
    if storage.hint(replica, key) != record:
        return
    storage.drop_hint(replica, key, context)
    hints = storage.hints.get(replica, {})
    if len(hints) >= WINDOW:
        next_key = sorted(hints)[WINDOW - 1]
        context.send(HandOff(next_key, hints[next_key]), to=replica)


def readdress_hints(storage: Storage, context: StoreContext) -> None:
    """Gives each hint for a node that is no longer a replica of its key to one that is."""
    for node, hints in sorted(storage.hints.items()):
        for key, record in sorted(hints.items()):
            replicas = storage.membership.replicas(key)
            if node in replicas:
                continue
            if storage.id in replicas:
                storage.merge(key, record, context)
            else:
                storage.merge_hint(replicas[0], key, record, context)
            confirm_hint(storage, node, key, record, context)


def share_stuck_hints(storage: Storage, context: StoreContext) -> None:
    """A hint may be the only copy of a write, and its replica may never return."""
    previous, storage.hint_ages = storage.hint_ages, {}
    for replica, hints in sorted(storage.hints.items()):
        for key, record in sorted(hints.items()):
            old, rounds = previous.get((replica, key), (record, 0))
            rounds = rounds + 1 if old == record else 1
            storage.hint_ages[replica, key] = (record, rounds)
            if rounds == STUCK_ROUNDS:
                for other in storage.membership.replicas(key):
                    storage.merge_hint(other, key, record, context)
