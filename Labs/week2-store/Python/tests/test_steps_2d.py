"""The tests that `lab next` runs for the steps of 2D."""

from store_cluster import StoreCluster

from labkit import NodeId
from labkit.store import ANSWER_MS, REPAIR_MS


def read(cluster: StoreCluster, node: NodeId, r: int = 3) -> list[str] | None:
    """The sorted values of the cart without its deletions, or None if the get fails."""
    values = cluster.get("cart", r=r, through=node)
    return None if values is None else sorted(value for value in values if value is not None)


def test_concurrent_writes_are_kept() -> None:
    cluster = StoreCluster(3)
    for client, value, node in [(1, "tea", "n1"), (2, "soap", "n1"), (3, "rice", "n2")]:
        cluster.put("cart", value, blind=True, client=client, through=node)
    values, expected = read(cluster, "n3"), ["rice", "soap", "tea"]
    assert values == expected, (
        f"after three concurrent writes, a get must find {expected}, but got {values}"
    )


def test_write_replaces_what_was_read() -> None:
    cluster = StoreCluster(3)
    cluster.put("cart", "tea", w=3, through="n1")
    read(cluster, "n1")
    cluster.put("cart", "soap", w=3, blind=True, client=2, through="n1")
    cluster.put("cart", "rice", w=3, through="n1")
    values, expected = read(cluster, "n2"), ["rice", "soap"]
    assert values == expected, (
        f"the client of rice had read only tea, so a get must find {expected}, but got {values}"
    )
    cluster.partition("n3")
    cluster.put("cart", None, through="n2")
    cluster.advance(ms=ANSWER_MS)
    cluster.heal()
    for node in ("n3", "n1"):
        values = read(cluster, node)
        assert values == [], (
            f"after a deletion that n3 missed, a get must find [], but got {values}"
        )


def test_late_version_stays_replaced() -> None:
    cluster = StoreCluster(3)
    cluster.partition("n3")
    cluster.put("cart", "tea", through="n1")
    read(cluster, "n1", r=2)
    cluster.put("cart", "rice", w=1, client=2, through="n3")
    cluster.heal()
    values, expected = read(cluster, "n1"), ["rice"]
    assert values == expected, (
        f"rice replaced tea before n3 received tea, so a get must find {expected}, but got {values}"
    )


def test_read_repairs_its_quorum() -> None:
    cluster = StoreCluster(3)
    cluster.partition("n3")
    cluster.put("cart", "tea", through="n1")
    cluster.put("cart", "soap", w=1, client=2, through="n3")
    cluster.advance(ms=ANSWER_MS)
    cluster.heal()
    read(cluster, "n1")
    cluster.advance(ms=REPAIR_MS)
    for node in cluster.ids:
        cluster.partition(node)
        values, expected = read(cluster, node, r=1), ["soap", "tea"]
        assert values == expected, (
            f"1 s after a get with R = 3 through n1, {node} must hold {expected}, but has {values}"
        )
