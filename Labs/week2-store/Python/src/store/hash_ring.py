"""Consistent hashing (Karger and others, 1997; DeCandia and others, 2007, 4.2)."""

from labkit import NodeId
from labkit.placement import PlacementHash


class HashRing:
    """A consistent-hash ring with virtual nodes."""

    def __init__(self, hasher: PlacementHash) -> None:
        self.hash = hasher

    def add(self, node: NodeId, weight: int) -> None:
        """Adds a node, or changes its weight if it is already present."""
        raise NotImplementedError

    def remove(self, node: NodeId) -> None:
        """Removes a node. Does nothing if it is not present."""
        raise NotImplementedError

    def owner(self, key: str) -> NodeId | None:
        """The node that owns a key, or None if the ring is empty."""
        raise NotImplementedError

    def preference_list(self, key: str, count: int) -> list[NodeId]:
        """The `count` distinct nodes that hold a key's replicas, the owner first.

        Returns all nodes if there are fewer.
        """
        raise NotImplementedError
