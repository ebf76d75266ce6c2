"""Stage 2B: which nodes hold which keys."""

from labkit.placement._hash import PlacementHash
from labkit.placement._probe import PlacementProbe
from labkit.placement._types import (
    BALANCE_KEYS,
    BALANCE_NODES,
    COLLISION_BITS,
    JOIN_SHARE_PERCENT,
    MAX_KEYS_PERCENT,
    MIN_VIRTUAL_NODES,
    WEIGHTED_SHARE_PERCENT,
    Placement,
)

__all__ = [
    "BALANCE_KEYS",
    "BALANCE_NODES",
    "COLLISION_BITS",
    "JOIN_SHARE_PERCENT",
    "MAX_KEYS_PERCENT",
    "MIN_VIRTUAL_NODES",
    "WEIGHTED_SHARE_PERCENT",
    "Placement",
    "PlacementHash",
    "PlacementProbe",
]
