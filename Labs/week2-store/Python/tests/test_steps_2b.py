"""The tests that `lab next` runs for the steps of 2B."""

from labkit import NodeId
from labkit.placement import PlacementHash

from store.hash_ring import HashRing


def test_keys_move_only_to_a_new_node() -> None:
    ring = HashRing(PlacementHash())
    owner = ring.owner("user1")
    assert owner is None, f"an empty ring must have no owner, but returned {owner}"
    owners: dict[str, NodeId | None] = {}
    for node in (f"n{number}" for number in range(1, 9)):
        ring.add(node, 1)
        for key in (f"user{number}" for number in range(1, 501)):
            allowed = [owners[key], node] if key in owners else [node]
            owner = owners[key] = ring.owner(key)
            assert owner in allowed, (
                f"after {node} joined, the owner of {key} must be one of {allowed}, but is {owner}"
            )
    assert len(set(owners.values())) > 1, f"8 nodes must share the keys, but {owner} owns them all"
