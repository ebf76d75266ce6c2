"""Consistent hashing (Karger and others, 1997; DeCandia and others, 2007, 4.2)."""

from bisect import bisect_left

from labkit import NodeId
from labkit.placement import PlacementHash

# More points spread the keys more evenly.
POINTS_PER_WEIGHT = 256


class HashRing:
    """A consistent-hash ring with virtual nodes."""

    def __init__(self, hasher: PlacementHash) -> None:
        self.hash = hasher
        self.members: set[NodeId] = set()
        # The position and node of each virtual node, sorted. Points with the same position are
        # ordered by node, so that the ring does not depend on the order of joining.
        self.points: list[tuple[int, NodeId]] = []

    def add(self, node: NodeId, weight: int) -> None:
        """Adds a node, or changes its weight if it is already present."""
        self.remove(node)
        # A member without points would make `preference_list` search forever.
        if weight <= 0:
            return
        self.members.add(node)
        for number in range(weight * POINTS_PER_WEIGHT):
            self.points.append((self.hash(f"{node}/{number}"), node))
        self.points.sort()

    def remove(self, node: NodeId) -> None:
        """Removes a node. Does nothing if it is not present."""
        if node in self.members:
            self.members.remove(node)
            self.points = [point for point in self.points if point[1] != node]

    def owner(self, key: str) -> NodeId | None:
        """The node that owns a key, or None if the ring is empty."""
        nodes = self.preference_list(key, 1)
        return nodes[0] if nodes else None

    def preference_list(self, key: str, count: int) -> list[NodeId]:
        """The `count` distinct nodes that hold a key's replicas, the owner first.

        Returns all nodes if there are fewer.
        """
        wanted = min(count, len(self.members))
        nodes: list[NodeId] = []
        # The empty name sorts first, so this finds the first point at or after the key's position.
        index = bisect_left(self.points, (self.hash(key), ""))
        while len(nodes) < wanted:
            _, node = self.points[index % len(self.points)]
            if node not in nodes:
                nodes.append(node)
            index += 1
        return nodes
