"""Where keys are stored under one view."""

from collections.abc import Collection, Sequence
from functools import lru_cache

from labkit import NodeId
from labkit.placement import PlacementHash
from labkit.store import REPLICAS, MembershipView, Quorum, Sloppy

from store.hash_ring import HashRing


# A placement depends only on the members, so these two functions can be cached.
@lru_cache(maxsize=64)
def _ring(members: Sequence[NodeId]) -> HashRing:
    ring = HashRing(PlacementHash())
    for member in members:
        ring.add(member, 1)
    return ring


@lru_cache(maxsize=1 << 15)
def _preference_list(members: Sequence[NodeId], key: str, count: int) -> tuple[NodeId, ...]:
    return tuple(_ring(members).preference_list(key, count))


class Membership:
    """A key has one list of replicas, or two while a change is open.

    A request needs a quorum of every list. The quorums of two consecutive views then always share
    a replica, like Raft's joint majorities (Ongaro and Ousterhout, 2014, 6).
    """

    def __init__(self, view: MembershipView) -> None:
        self.view = view

    @property
    def is_changing(self) -> bool:
        return self.view.next is not None

    def holders(self, key: str) -> tuple[NodeId, ...]:
        """The key's replicas among the current members."""
        return _preference_list(self.view.members, key, REPLICAS)

    def lists(self, key: str) -> list[tuple[NodeId, ...]]:
        """The key's current list and, during a change, its next one."""
        if self.view.next is None:
            return [self.holders(key)]
        return [self.holders(key), _preference_list(self.view.next, key, REPLICAS)]

    def replicas(self, key: str) -> tuple[NodeId, ...]:
        """The nodes on any of the key's lists."""
        if self.view.next is None:
            return self.holders(key)
        return self.holders(key) + self.new_owners(key)

    def new_owners(self, key: str) -> tuple[NodeId, ...]:
        """The nodes that are only on the key's next list."""
        if self.view.next is None:
            return ()
        old, new = self.lists(key)
        return tuple(node for node in new if node not in old)

    def fallbacks(self, key: str) -> tuple[NodeId, ...]:
        """The members that are not replicas of the key, in ring order."""
        return _preference_list(self.view.members, key, len(self.view.members))[REPLICAS:]

    def is_quorum(self, nodes: Collection[NodeId], quorum: Quorum, key: str) -> bool:
        if len(nodes) < quorum.count:
            return False
        return isinstance(quorum, Sloppy) or all(
            len(set(replicas).intersection(nodes)) >= quorum.count for replicas in self.lists(key)
        )
