"""A Merkle tree over a set of records (Merkle, 1987; Dynamo, 4.7)."""

from labkit.placement import PlacementHash

FAN_OUT = 64
# Position 0 is the root, 1 to 64 are its children, and the leaves follow.
ROOT = 0
FIRST_LEAF = 1 + FAN_OUT

# The seed differs from the ring's, so that a key's leaf is unrelated to its replicas.
LEAF_HASH = PlacementHash(seed=1)


def leaf_of(key: str) -> int:
    return FIRST_LEAF + LEAF_HASH(key) % FAN_OUT**2


def children(position: int) -> range:
    return range(1 + position * FAN_OUT, 1 + (position + 1) * FAN_OUT)


class DigestTree:
    """The digest of a set is the XOR of its records' digests, which is cheap to update."""

    def __init__(self) -> None:
        # The digests by position. An empty part has the digest 0.
        self.digests: dict[int, int] = {}

    def digest(self, position: int) -> int:
        return self.digests.get(position, 0)

    def toggle(self, leaf: int, digest: int) -> None:
        """Adds a record's digest to a leaf and its ancestors, or removes it if it is there."""
        for position in (leaf, (leaf - 1) // FAN_OUT, ROOT):
            self.digests[position] = self.digests.get(position, 0) ^ digest
