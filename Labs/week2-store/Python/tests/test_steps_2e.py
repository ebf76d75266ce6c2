"""The tests that `lab next` runs for the steps of 2E."""

from store_cluster import StoreCluster

from labkit import NodeId
from labkit.store import (
    ANSWER_MS,
    CONVERGENCE_MS,
    SUCCESS_MS,
    CausalContext,
    Found,
    Get,
    Put,
    Quorum,
    Sloppy,
    Stored,
    StoreVersion,
    Strict,
    WriteId,
    encoded_size,
)


def non_replicas(cluster: StoreCluster, key: str) -> list[NodeId]:
    replicas = cluster.replicas(key)
    return [node for node in cluster.ids if node not in replicas]


def end_partition(cluster: StoreCluster, *, restarts: bool) -> None:
    """Heals it after the coordinator has stopped retrying, and lets the replicas converge."""
    cluster.advance(ms=2 * ANSWER_MS)
    if restarts:
        for node in cluster.ids:
            cluster.restart(node)
    cluster.heal()
    cluster.advance(ms=CONVERGENCE_MS)


def check(
    cluster: StoreCluster,
    kind: str,
    quorum: Quorum,
    side: list[NodeId],
    *,
    succeeds: bool = True,
    key: str = "cart",
) -> None:
    """Cuts `side` off from the other nodes, and sends a get or a put to its first node."""
    cluster.partition(*side)
    cluster.writes += 1
    version = StoreVersion(WriteId(cluster.writes, 1), "tea")
    request = Get(key, quorum) if kind == "get" else Put(key, version, CausalContext(), quorum)
    start = cluster.now_ms
    reply = cluster.ask(request, to=side[0], within_ms=ANSWER_MS)
    ms = round(cluster.now_ms - start)
    has_succeeded = isinstance(reply, Found | Stored)
    what = f"a {kind} with {quorum} through {side[0]}, which reaches only {side}"
    if succeeds:
        assert has_succeeded and ms <= SUCCESS_MS, (
            f"expected success within 1500 ms, but got {reply} after {ms} ms: {what}"
        )
    else:
        assert not has_succeeded, f"expected no success, but got {reply}: {what}"


def check_handoff(key: str, *, restarts: bool) -> None:
    """Leaves a write on one fallback replica, and then on two. It must reach all replicas."""
    for count in (1, 2):
        cluster = StoreCluster(5)
        side = non_replicas(cluster, key)[:count]
        check(cluster, "put", Sloppy(count), side, key=key)
        end_partition(cluster, restarts=restarts)
        for node in cluster.replicas(key):
            cluster.partition(node)
            values = cluster.get(key, r=1, through=node)
            assert values == ["tea"], (
                f"{side} must hand off the key {key!r} within 15 s, but {node} has {values}"
            )


def check_catching_up(*, deletes: bool, restarts: bool) -> None:
    """One replica misses a deletion, or the only write. It must catch up without a read."""
    cluster = StoreCluster(5)
    writer, _, stale = cluster.replicas("cart")
    if deletes:
        cluster.put("cart", "tea", w=3, through=writer)
        cluster.get("cart", r=3, through=writer)
    cluster.partition(stale)
    cluster.put("cart", None if deletes else "tea", through=writer)
    end_partition(cluster, restarts=restarts)
    cluster.partition(stale)
    found = cluster.get("cart", r=1, through=stale)
    values = found and [value for value in found if value is not None]
    expected = [] if deletes else ["tea"]
    fault = "a partition and a restart of all nodes" if restarts else "a partition"
    assert values == expected, f"15 s after {fault}, {stale} must hold {expected}, but has {values}"


def test_replicas_catch_up_without_reads() -> None:
    for restarts in (False, True):
        for deletes in (False, True):
            check_catching_up(deletes=deletes, restarts=restarts)


def test_equal_replicas_send_no_records() -> None:
    cluster = StoreCluster(5)
    value = "v" * 16_384
    for client, node in enumerate(cluster.ids, 1):
        version = StoreVersion(WriteId(client, 1), value)
        cluster.request(Put("photo", version, CausalContext(), Strict(2)), to=node)
    cluster.advance(ms=CONVERGENCE_MS)
    cluster.sent.clear()
    cluster.advance(ms=6_000)
    count = sum(encoded_size(sent.message) >= len(value) for sent in cluster.sent)
    assert count == 0, (
        f"15 s after the last write, no node may still send its value, but {count} messages had it"
    )


def test_sloppy_put_counts_fallback_replicas() -> None:
    cluster = StoreCluster(6)
    replica, others = cluster.replicas("cart")[0], non_replicas(cluster, "cart")
    for other in others:
        check(cluster, "put", Sloppy(2), [replica, other])
        check(cluster, "put", Sloppy(3), [replica, other], succeeds=False)
    check(cluster, "put", Sloppy(3), [replica, *others[:2]])
    check(cluster, "put", Strict(2), [replica, *others], succeeds=False)


def test_sloppy_get_counts_fallback_replicas() -> None:
    cluster = StoreCluster(6)
    replica, others = cluster.replicas("cart")[0], non_replicas(cluster, "cart")
    for other in others:
        check(cluster, "get", Sloppy(2), [replica, other])
        check(cluster, "get", Sloppy(2), [other, replica])
        check(cluster, "get", Sloppy(3), [other, replica], succeeds=False)
    check(cluster, "get", Sloppy(3), others)
    check(cluster, "get", Strict(2), [replica, *others], succeeds=False)


def test_sloppy_put_needs_no_replica() -> None:
    cluster = StoreCluster(6)
    others = non_replicas(cluster, "cart")
    check(cluster, "put", Sloppy(3), others)
    check(cluster, "put", Sloppy(2), others[:1], succeeds=False)
    check(cluster, "put", Strict(1), others, succeeds=False)
    cluster = StoreCluster(12)
    for node in cluster.ids:
        check(cluster, "put", Sloppy(1), [node])


def test_hints_reach_replicas() -> None:
    check_handoff("cart", restarts=False)


def test_hints_survive_a_restart() -> None:
    for key in ("cart", "", "cart/1:2"):
        check_handoff(key, restarts=True)
