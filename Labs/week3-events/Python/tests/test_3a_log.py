"""Basic tests for stage 3A; add your own. `lab test` checks much more.

The tests use the same simulator as `lab test`, and a breakpoint in a handler works. The same seed
always produces the same run. To run one stage's tests:

    pytest -k 3a
"""

from labkit import NodeId
from labkit.events.log import (
    PARTITION_COUNT,
    Append,
    Appended,
    Assigned,
    Commit,
    ConsumerGroup,
    Join,
    Partition,
    Poll,
    Records,
    Refused,
)
from labkit.testing import Cluster

from events.log_server import LogServer

GROUP = ConsumerGroup("billing", "orders")
VALUES = ["placed", "paid", "shipped"]


def start_cluster() -> Cluster[LogServer]:
    return Cluster(LogServer, 3, seed=1)


def append(cluster: Cluster[LogServer], value: str, via: NodeId) -> Appended:
    reply = cluster.ask(Append("orders", "ana", value), to=via)
    assert isinstance(reply, Appended)
    return reply


def values(
    cluster: Cluster[LogServer], partition: Partition, via: NodeId, offset: int = 0
) -> list[str]:
    reply = cluster.ask(Poll(partition, offset, limit=100), to=via)
    assert isinstance(reply, Records)
    return [record.value for record in reply.records]


def join(cluster: Cluster[LogServer], member: str, via: NodeId) -> Assigned:
    reply = cluster.ask(Join(GROUP, member), to=via)
    assert isinstance(reply, Assigned)
    return reply


def test_every_broker_finds_an_appended_record() -> None:
    cluster = start_cluster()
    appended = append(cluster, "placed", via="n1")
    for node in cluster.ids:
        assert values(cluster, appended.partition, via=node, offset=appended.offset) == ["placed"]


def test_records_of_one_key_stay_in_order() -> None:
    cluster = start_cluster()
    for node, value in zip(cluster.ids, VALUES, strict=True):
        appended = append(cluster, value, via=node)
    assert values(cluster, appended.partition, via="n1") == VALUES


def test_a_poll_returns_the_next_offset() -> None:
    cluster = start_cluster()
    for value in VALUES:
        partition = append(cluster, value, via="n1").partition
    reply = cluster.ask(Poll(partition, offset=0, limit=2), to="n1")
    assert isinstance(reply, Records)
    assert [record.value for record in reply.records] == ["placed", "paid"]
    assert values(cluster, partition, via="n1", offset=reply.next_offset) == ["shipped"]


def test_a_record_survives_a_crash() -> None:
    cluster = start_cluster()
    appended = append(cluster, "placed", via="n1")
    for node in cluster.ids:
        cluster.restart(node)
    assert values(cluster, appended.partition, via="n2") == ["placed"]


def test_two_members_divide_the_partitions() -> None:
    cluster = start_cluster()
    join(cluster, "a", via="n1")
    second = join(cluster, "b", via="n2")
    first = join(cluster, "a", via="n3")
    assert first.generation == second.generation
    assert sorted([*first.partitions, *second.partitions]) == list(range(PARTITION_COUNT))


def test_a_stale_commit_is_refused() -> None:
    cluster = start_cluster()
    generation = join(cluster, "a", via="n1").generation
    join(cluster, "b", via="n1")
    reply = cluster.ask(Commit(GROUP, "a", generation, offsets={0: 1}), to="n2")
    assert isinstance(reply, Refused)
    assert reply.generation > generation
