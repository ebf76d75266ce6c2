"""The tests with which `lab next` checks steps of stage 3A."""

from step_checks import require_equal

from labkit import NodeId
from labkit.events.log import (
    MAX_REPLY_MS,
    PARTITION_COUNT,
    Append,
    Appended,
    Assigned,
    Commit,
    Committed,
    ConsumerGroup,
    GetOffsets,
    Join,
    Leave,
    Left,
    Offsets,
    Partition,
    Poll,
    Records,
    Refused,
    Retain,
)
from labkit.testing import Cluster

from events.log_server import LogServer

BILLING = ConsumerGroup("billing", "orders")
ALL_PARTITIONS = list(range(PARTITION_COUNT))


def ask(cluster: Cluster[LogServer], request: object, via: NodeId) -> object:
    return cluster.ask(request, to=via, within_ms=MAX_REPLY_MS)


def text(reply: object) -> object:
    return "no reply" if reply is None else reply


def append(cluster: Cluster[LogServer], value: str) -> Appended:
    reply = ask(cluster, Append("orders", "ana", value), "n1")
    assert isinstance(reply, Appended), f"expected an offset for an append, got {text(reply)}"
    return reply


def poll(
    cluster: Cluster[LogServer], partition: Partition, offset: int, limit: int = 100
) -> tuple[list[str], int]:
    """Returns the values and the next offset."""
    reply = ask(cluster, Poll(partition, offset, limit), "n1")
    assert isinstance(reply, Records), f"expected records for a poll, got {text(reply)}"
    return [record.value for record in reply.records], reply.next_offset


def join(cluster: Cluster[LogServer], member: str, via: NodeId, topic: str = "orders") -> Assigned:
    reply = ask(cluster, Join(ConsumerGroup(BILLING.name, topic), member), via)
    assert isinstance(reply, Assigned), f"expected an assignment for a join, got {text(reply)}"
    return Assigned(reply.generation, sorted(reply.partitions))


def require_new_generation(new: Assigned, old: Assigned) -> None:
    seen, last = new.generation, old.generation
    assert seen > last, f"expected a generation above {last} after the members changed, got {seen}"


def test_a_poll_returns_appended_records() -> None:
    cluster = Cluster(LogServer, 3)
    for value in ["placed", "paid", "shipped"]:
        partition = append(cluster, value).partition
    values, next_offset = poll(cluster, partition, 0, limit=2)
    require_equal(values, ["placed", "paid"], "a poll with a limit of 2")
    values, _ = poll(cluster, partition, next_offset)
    require_equal(values, ["shipped"], "a poll from the next offset")


def test_members_divide_the_partitions() -> None:
    cluster = Cluster(LogServer, 3)
    alone = join(cluster, "a", "n1")
    join(cluster, "b", "n2")
    last = join(cluster, "c", "n3")
    require_new_generation(last, alone)
    other = join(cluster, "d", "n1", topic="returns").partitions
    require_equal(other, ALL_PARTITIONS, "the partitions of the only member for another topic")
    require_equal(ask(cluster, Leave(BILLING, "x"), "n1"), Left(), "a leave by a non-member")
    shares = [join(cluster, "a", "n2"), join(cluster, "b", "n3"), last]
    for share in shares:
        require_equal(share.generation, last.generation, "the generation after a heartbeat")
    numbers = sorted(number for share in shares for number in share.partitions)
    require_equal(numbers, ALL_PARTITIONS, "the partitions of all members")
    counts = sorted(len(share.partitions) for share in shares)
    require_equal(counts, [1, 1, 2], "the partition counts of 3 members")
    for member in ["a", "c"]:
        ask(cluster, Leave(BILLING, member), "n2")
    remaining = join(cluster, "b", "n1")
    require_equal(remaining.partitions, ALL_PARTITIONS, "the partitions of b after the others left")
    require_new_generation(remaining, last)


def test_a_silent_member_is_removed() -> None:
    cluster = Cluster(LogServer, 3)
    join(cluster, "a", "n1")
    before = join(cluster, "b", "n2")
    for _ in range(3):
        cluster.advance(ms=850)
        for member in ["a", "b"]:
            generation = join(cluster, member, "n3").generation
            require_equal(generation, before.generation, "the generation after a heartbeat")
    for _ in range(3):
        cluster.advance(ms=700)
        after = join(cluster, "a", "n1")
    seen = after.partitions
    require_equal(seen, ALL_PARTITIONS, "the partitions of a after b was silent for 2 s")
    require_new_generation(after, before)


def test_only_valid_commits_count() -> None:
    cluster = Cluster(LogServer, 3)
    old = join(cluster, "a", "n1").generation
    foreign = min(join(cluster, "b", "n2").partitions, default=0)
    assigned = join(cluster, "a", "n3")
    own, refused = min(assigned.partitions, default=0), Refused(assigned.generation)

    def commit(offsets: dict[int, int], generation: int = assigned.generation) -> object:
        return ask(cluster, Commit(BILLING, "a", generation, offsets), "n2")

    require_equal(commit({own: 5}), Committed(), "a valid commit")
    require_equal(commit({own: 3}), Committed(), "a valid commit")
    require_equal(commit({own: 8}, old), refused, "a commit from an old generation")
    require_equal(commit({own: 9, foreign: 9}), refused, "a commit by a for a partition of b")
    seen = ask(cluster, GetOffsets(BILLING), "n3")
    if isinstance(seen, Offsets):
        seen = [seen.offsets.get(number, 0) for number in (own, foreign)]
    require_equal(seen, [5, 0], "the offsets of a and b after a committed 5 and then 3")


def test_retention_keeps_the_last_records() -> None:
    cluster = Cluster(LogServer, 3)
    for value in ["v1", "v2", "v3", "v4"]:
        appended = append(cluster, value)
    partition, last = appended.partition, appended.offset
    ask(cluster, Retain(partition, 2), "n2")
    values, next_offset = poll(cluster, partition, 0, limit=1)
    require_equal(values, ["v3"], "the first record after retaining 2 of 4")
    values, _ = poll(cluster, partition, next_offset)
    require_equal(values, ["v4"], "a poll from the next offset")
    ask(cluster, Retain(partition, 0), "n3")
    for node in cluster.ids:
        cluster.restart(node)
    offset = append(cluster, "v5").offset
    assert offset > last, f"expected an offset above {last} after a retention, got {offset}"
    values, _ = poll(cluster, partition, 0)
    require_equal(values, ["v5"], "the records after retaining 0, a restart and an append")
