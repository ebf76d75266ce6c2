from __future__ import annotations

from dataclasses import dataclass
from enum import Enum

import pytest

from labkit import NodeError, Token
from labkit.cafe import CafeNode, CafeStatus, Confirmed, Order, Orders
from labkit.exercise import ExerciseNode
from labkit.raft import RaftNode, RaftStatus, Role
from labkit.testing import Cluster


@dataclass(frozen=True)
class Started:
    count: int


class Aliasing(CafeNode):
    """Changes its list after it has persisted and sent it."""

    def __init__(self, node_id, members):
        self.received = []

    def status(self):
        return CafeStatus()

    def start(self, disk, context):
        self.items = disk.get("items", [])
        self.draws = [context.randint(1, 6) for _ in range(200)]
        context.set_timer("kept", 12.5)
        context.set_timer("cancelled", 20)
        context.cancel_timer("cancelled")

    def receive(self, message, sender, context):
        self.received.append(message)

    def timer_fired(self, timer, context):
        self.fired = (timer, context.uptime_ms)

    def handle(self, request, token, context):
        self.items.append(request.item)
        context.persist("items", self.items)
        context.send(self.items, ["n2", "n3"])
        context.reply(Confirmed(1), token)
        self.items.append("too late")


def test_values_are_copied_at_the_call():
    cluster = Cluster(Aliasing, 3)
    token = cluster.request(Order("tea"), "n1")
    cluster.advance(50)
    cluster.restart("n1")
    first, second, third = cluster.nodes.values()
    assert [first.items] == second.received == third.received == [["tea"]]
    assert second.received[0] is not third.received[0]
    assert cluster.replies == {token: Confirmed(1)}


def test_a_crashed_node_is_listed_again_after_its_restart():
    cluster = Cluster(Aliasing, 3)
    cluster.crash("n2")
    assert list(cluster.nodes) == ["n1", "n3"]
    cluster.restart("n2")
    assert list(cluster.nodes) == ["n1", "n2", "n3"]


def test_a_restart_clears_only_that_nodes_outputs():
    class Announcing(ExerciseNode, outputs=[Started]):
        def __init__(self, node_id, members):
            pass

        def start(self, disk, context):
            count = disk.get("count", 0) + 1
            context.persist("count", count)
            context.output(Started(count))

        def receive(self, message, sender, context):
            pass

    cluster = Cluster(Announcing, 2)
    cluster.restart("n1")
    assert cluster.outputs == {"n1": [Started(2)], "n2": [Started(1)]}


def test_timers_and_random_numbers_follow_the_seed():
    clusters = [Cluster(Aliasing, 1, seed=seed) for seed in (1, 1, 2)]
    clusters[0].advance(50)
    first, same, other = (cluster.nodes["n1"] for cluster in clusters)
    assert first.fired == ("kept", 12.5)
    assert first.draws == same.draws != other.draws
    assert set(first.draws) == {1, 2, 3, 4, 5, 6}


def test_network_faults():
    cluster = Cluster(Aliasing, 3)
    cluster.partition("n3")
    cluster.set_network(duplication=1)
    cluster.request(Order("tea"), "n1")
    cluster.advance(50)
    assert [len(node.received) for node in cluster.nodes.values()] == [0, 2, 0]


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda context: context.send("hello", None), "cannot send to None"),
        (lambda context: context.send("n2", Order("tea")), "cannot send to Order"),
        (lambda context: context.send("n2", [[]]), "cannot send to"),
        (lambda context: context.persist([], "log"), "takes str"),
        (lambda context: context.set_timer(100, "retry"), "set_timer takes"),
        (lambda context: context.reply("ok", Token(1, 1)), "reply takes Echoed"),
        (
            lambda context: context.reply(Confirmed(None), Token(1, 1)),
            "Confirmed.number must be int, but",
        ),
        (lambda context: context.reply(Confirmed(2**63), Token(1, 1)), r"int from -2\*\*63"),
        (
            lambda context: context.reply(Orders(["a", 1]), Token(1, 1)),
            r"Orders.items\[1\] must be str",
        ),
        (lambda context: context.reply(Orders("tea"), Token(1, 1)), r"must be list\[str\]"),
        (lambda context: context.send(Order, "n2"), "got the class Order"),
        (lambda context: context.reply(Confirmed, Token(1, 1)), "got the class Confirmed"),
        (lambda context: context.output(1), "must not call context.output"),
        (lambda context: context.randint(0.1, 0.3), "randint takes"),
    ],
)
def test_misuse_is_raised_in_the_test(call, message):
    class Misuse(Aliasing):
        def start(self, disk, context):
            call(context)

    with pytest.raises(NodeError, match=message):
        Cluster(Misuse, 2)


def test_a_tiny_delay_lets_time_pass():
    class Tiny(Aliasing):
        def start(self, disk, context):
            context.set_timer("rest", 0.1 + 0.2 - 0.3)

    cluster = Cluster(Tiny, 1)
    cluster.advance(1)
    assert cluster.nodes["n1"].fired == ("rest", 0.001)


def test_an_enum_member_names_a_timer():
    timers = Enum("Timer", ["KEPT", "CANCELLED"])

    class Timed(Aliasing):
        def start(self, disk, context):
            context.set_timer(timers.KEPT, 1)
            context.set_timer(timers.CANCELLED, 2)
            context.cancel_timer(timers.CANCELLED)

    cluster = Cluster(Timed, 1)
    cluster.advance(5)
    assert cluster.nodes["n1"].fired == (timers.KEPT, 1)


@pytest.mark.parametrize(
    ("status", "message"),
    [
        (RaftStatus("follower", 0, None, None), "RaftStatus.role must be Role, but is 'follower'"),
        (RaftStatus(Role.LEADER, 0, 1, None), r"RaftStatus.vote must be NodeId \| None, but is 1"),
        (RaftStatus(Role.LEADER, 0, None, None, last_index=None), "last_index must be int"),
        (RaftStatus(Role.LEADER, 0, None, None, last_index=1), r"entry\(1\) returned None"),
        (None, r"status\(\) must return RaftStatus"),
    ],
)
def test_a_wrong_status_is_named(status, message):
    class Wrong(RaftNode):
        def __init__(self, node_id, members):
            pass

        def status(self):
            return status

        start = receive = timer_fired = entry = lambda *_: None

    with pytest.raises(NodeError, match=message):
        Cluster(Wrong, 1)
