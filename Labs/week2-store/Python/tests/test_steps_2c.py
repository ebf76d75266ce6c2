"""The tests that `lab next` runs for the steps of 2C."""

from store_cluster import StoreCluster

from labkit.store import Stored


def test_lone_node_reads() -> None:
    values = StoreCluster(1).get("tea", r=1, through="n1")
    assert values == [], f"a get of a new key must find [], but got {values}"


def test_lone_node_writes() -> None:
    cluster = StoreCluster(1)
    for value in ("cup", "pot"):
        reply = cluster.put("tea", value, w=1, through="n1")
        assert reply == Stored(), f"a put must be stored, but the reply was {reply}"
        values = cluster.get("tea", r=1, through="n1")
        assert values == [value], f"a get must find {[value]}, but got {values}"


def test_lone_node_restarts() -> None:
    cluster = StoreCluster(1)
    cluster.put("tea", "cup", w=1, through="n1")
    cluster.restart("n1")
    values = cluster.get("tea", r=1, through="n1")
    assert values == ["cup"], f"after a restart, a get must find ['cup'], but got {values}"


def test_write_reaches_replicas() -> None:
    cluster = StoreCluster(3)
    for value, writer in [("cup", "n3"), ("pot", "n1")]:
        cluster.put("tea", value, w=3, through=writer)
        cluster.advance(ms=50)
        for node in cluster.ids:
            values = cluster.get("tea", r=1, through=node)
            assert values == [value], f"a get through {node} must find {[value]}, but got {values}"


def test_write_waits_for_quorum() -> None:
    cluster = StoreCluster(3)
    cluster.set_network(duplication=1)
    cluster.partition("n3")
    reply = cluster.put("tea", "cup", w=2, through="n1")
    assert reply == Stored(), f"with 2 replicas reachable, W = 2 must succeed, but got {reply}"
    reply = cluster.put("tea", "pot", w=3, through="n1")
    assert reply != Stored(), "with 2 replicas reachable, W = 3 must not succeed, but it did"


def test_read_finds_newest() -> None:
    cluster = StoreCluster(3)
    for key, writer in [("tea", "n1"), ("milk", "n2"), ("rice", "n3")]:
        # Only the writer gets the value.
        cluster.partition(writer)
        cluster.put(key, "cup", w=1, through=writer)
        cluster.advance(ms=50)
        cluster.heal()
        for node in cluster.ids:
            values = cluster.get(key, r=3, through=node)
            assert values == ["cup"], f"a get through {node} must find {['cup']}, but got {values}"


def test_blind_write_is_visible() -> None:
    cluster = StoreCluster(5)
    replicas = cluster.replicas("tea")
    other = next(node for node in cluster.ids if node not in replicas)
    for value in ("cup", "pot"):
        cluster.put("tea", value, w=3, through=replicas[0])
        cluster.get("tea", r=3, through=replicas[0])
    reply = cluster.put("tea", "mug", w=3, blind=True, through=other)
    assert reply == Stored(), f"a put through {other} must be stored, but the reply was {reply}"
    values = cluster.get("tea", r=3, through=replicas[0]) or []
    assert "mug" in values, f"a get must find 'mug', written through {other}, but got {values}"
