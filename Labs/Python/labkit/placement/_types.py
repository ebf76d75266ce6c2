"""The methods that a placement must have, and the bounds of its tests."""

from collections.abc import Sequence
from typing import Protocol

from labkit._values import NodeId

BALANCE_KEYS = 10_000
BALANCE_NODES = 20
MAX_KEYS_PERCENT = 150
"""The limit for the fullest node in `2B.balance`, as a percentage of the mean."""
JOIN_SHARE_PERCENT = (25, 200)
"""The minimum and maximum that a joining node owns, as a percentage of its share."""
WEIGHTED_SHARE_PERCENT = (40, 170)
"""The minimum and maximum that a node owns in `2B.weights`, as a percentage of its share."""
MIN_VIRTUAL_NODES = 200
"""A node of weight 1 needs this many virtual nodes to meet the bounds reliably."""
COLLISION_BITS = 8
"""The width of the hash in `2B.collisions`."""


class Placement(Protocol):
    """Decides which nodes hold which keys, from the members and their weights alone.

    Its class is called with a `PlacementHash`, and the new placement has no nodes.
    """

    def add(self, node: NodeId, weight: int, /) -> None:
        """Adds a node, or changes its weight if it is already present."""

    def remove(self, node: NodeId, /) -> None:
        """Removes a node. Does nothing if it is not present."""

    def owner(self, key: str, /) -> NodeId | None:
        """The node that owns a key, or None if there are no nodes."""

    def preference_list(self, key: str, count: int, /) -> Sequence[NodeId]:
        """`count` distinct nodes, the owner first; all nodes if there are fewer."""
