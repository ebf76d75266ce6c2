"""One test per rule to start with; add your own.

The tests call your code directly, so breakpoints work. To run one stage's tests:

    pytest -k 2a
"""

from store_cluster import StoreCluster

from labkit import NodeId
from labkit.clocks import CausalOrder, ProcessId
from labkit.placement import PlacementHash
from labkit.store import CONVERGENCE_MS, REPAIR_MS, Stored, Unknown

from store.cart import Cart
from store.hash_ring import HashRing
from store.hybrid_clock import HybridClock
from store.lamport_clock import LamportClock
from store.vector_clock import VectorClock

KEYS = [f"user{number}" for number in range(1, 101)]


def ring_of(*nodes: NodeId) -> HashRing:
    ring = HashRing(PlacementHash())
    for node in nodes:
        ring.add(node, 1)
    return ring


def test_2a_a_receive_event_has_a_greater_lamport_timestamp_than_its_send_event() -> None:
    sender, receiver = LamportClock(), LamportClock()
    for _ in range(5):
        sender.tick()
    sent = sender.tick()
    assert receiver.receive(sent) > sent


def test_2a_processes_that_have_not_communicated_have_concurrent_vector_clocks() -> None:
    left, right = VectorClock(), VectorClock()
    left.tick(ProcessId("n1"))
    right.tick(ProcessId("n2"))
    assert left.compare(right) == CausalOrder.CONCURRENT
    right.receive(left, ProcessId("n2"))
    assert left.compare(right) == CausalOrder.BEFORE
    assert right.compare(left) == CausalOrder.AFTER


def test_2a_a_hybrid_clock_keeps_increasing_when_the_wall_clock_jumps_back() -> None:
    clock = HybridClock()
    before = clock.tick(1000)
    after = clock.tick(400)
    assert before < after
    assert after.physical == 1000


def test_2b_three_replicas_are_on_three_distinct_nodes_with_the_owner_first() -> None:
    ring = ring_of("n1", "n2", "n3", "n4", "n5")
    for key in KEYS:
        nodes = ring.preference_list(key, 3)
        assert len(set(nodes)) == 3
        assert nodes[0] == ring.owner(key)


def test_2b_a_key_keeps_its_owner_when_another_node_leaves() -> None:
    ring = ring_of("n1", "n2", "n3", "n4", "n5")
    before = {key: ring.owner(key) for key in KEYS}
    ring.remove("n4")
    for key in KEYS:
        assert ring.owner(key) != "n4"
        if before[key] != "n4":
            assert ring.owner(key) == before[key]


def test_2c_a_write_through_one_node_can_be_read_through_another() -> None:
    cluster = StoreCluster(5)
    for index, node in enumerate(cluster.ids):
        cluster.get("tea", through=node)
        assert cluster.put("tea", f"cup {index}", through=node) == Stored()
        assert cluster.get("tea", through=cluster.ids[index - 1]) == [f"cup {index}"]


def test_2c_a_write_to_all_three_is_not_acknowledged_if_one_replica_is_unreachable() -> None:
    cluster = StoreCluster(3)
    cluster.partition("n3")
    assert cluster.put("tea", "cup", w=3, through="n1") == Unknown()
    assert cluster.get("tea", r=3, through="n1") is None
    assert cluster.get("tea", r=2, through="n1") == ["cup"]


def test_2c_a_node_keeps_its_records_across_a_crash_and_restart() -> None:
    cluster = StoreCluster(3)
    cluster.put("tea", "cup", w=3, through="n1")
    for node in cluster.ids:
        cluster.restart(node)
    assert cluster.get("tea", r=3, through="n2") == ["cup"]


def test_2d_concurrent_writes_remain_siblings_until_a_client_that_read_both_writes() -> None:
    cluster = StoreCluster(3)
    cluster.put("tea", "cup", blind=True, client=1, through="n1")
    cluster.put("tea", "pot", blind=True, client=2, through="n1")
    assert set(cluster.get("tea", through="n2") or []) == {"cup", "pot"}
    cluster.put("tea", "both", through="n3")
    assert cluster.get("tea", through="n1") == ["both"]


def test_2d_a_read_repairs_a_replica_that_missed_a_write() -> None:
    cluster = StoreCluster(3)
    cluster.partition("n3")
    cluster.put("tea", "cup", through="n1")
    cluster.advance(ms=10_000)
    cluster.heal()
    cluster.get("tea", through="n1")
    cluster.advance(ms=REPAIR_MS)
    cluster.partition("n3")
    assert cluster.get("tea", r=1, through="n3") == ["cup"]


def test_2d_a_merged_cart_contains_the_items_added_to_either_version() -> None:
    left, right = Cart(), Cart()
    left.add("tea")
    right.add("soap")
    left.merge(right)
    assert left.items == {"tea", "soap"}
    left.remove("tea")
    assert left.items == {"soap"}


def test_2e_fallback_replicas_store_a_write_and_hand_it_off_later() -> None:
    cluster = StoreCluster(5)
    replicas = cluster.replicas("tea")
    other = next(node for node in cluster.ids if node not in replicas)
    cluster.partition(*replicas)
    assert cluster.put("tea", "cup", through=other) != Stored()
    assert cluster.put("tea", "pot", sloppy=True, through=other) == Stored()
    cluster.heal()
    cluster.advance(ms=CONVERGENCE_MS)
    for replica in replicas:
        cluster.partition(replica)
        assert cluster.get("tea", r=1, through=replica) == ["pot"]


def test_2e_replicas_converge_without_any_reads() -> None:
    cluster = StoreCluster(3)
    cluster.partition("n3")
    cluster.put("tea", "cup", through="n1")
    cluster.restart("n1")
    cluster.restart("n2")
    cluster.heal()
    cluster.advance(ms=CONVERGENCE_MS)
    cluster.partition("n3")
    assert cluster.get("tea", r=1, through="n3") == ["cup"]
