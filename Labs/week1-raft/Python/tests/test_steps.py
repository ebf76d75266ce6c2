"""The tests that `lab next` runs for the first steps of 1A and 1B."""

from collections.abc import Callable

from labkit import NodeId
from labkit.raft import Command, RaftStatus, Role
from labkit.testing import Cluster

from raft.node import Raft


def start_cluster(size: int = 3) -> Cluster[Raft]:
    """Every message takes 2 ms, so that a test can stop before the next one arrives."""
    cluster = Cluster(Raft, size, seed=1)
    cluster.set_network(delay_ms=(2, 2))
    return cluster


def wait_for(
    cluster: Cluster[Raft], expected: str, matches: Callable[[NodeId, RaftStatus], bool]
) -> NodeId:
    """Stops as soon as a node's status matches, and returns that node."""
    for _ in range(5000):
        cluster.advance(ms=1)
        for name, node in cluster.nodes.items():
            if matches(name, node.status()):
                return name
    raise AssertionError(f"expected {expected} within 5 s, but saw none")


def wait_for_leader(cluster: Cluster[Raft]) -> NodeId:
    return wait_for(cluster, "a leader", lambda _, status: status.role == Role.LEADER)


def lose_all_messages(cluster: Cluster[Raft]) -> None:
    """For long enough that every node but a leader starts an election."""
    cluster.set_network(loss=1)
    cluster.advance(ms=2000)
    cluster.set_network(delay_ms=(2, 2))


def commands(node: Raft, up_to: int | None = None) -> list[int]:
    """The ids of the commands in the node's log, without no-op entries."""
    last = node.status().last_index if up_to is None else up_to
    marks = [node.entry(index) for index in range(1, last + 1)]
    return [mark.digest for mark in marks if mark is not None and mark.digest != 0]


def propose(cluster: Cluster[Raft], command_id: int, to: NodeId, wait_ms: int = 500) -> None:
    cluster.request(Command(id=command_id), to=to)
    cluster.advance(ms=wait_ms)


def expect_log(cluster: Cluster[Raft], expected: list[int], on: list[NodeId]) -> None:
    for name in on:
        seen = commands(cluster.nodes[name])
        assert seen == expected, f"expected commands {expected} in {name}'s log, but saw {seen}"


# 1A


def test_timeout_starts_election() -> None:
    cluster = start_cluster()
    name = wait_for(
        cluster,
        "a candidate in a new term",
        lambda _, status: status.role == Role.CANDIDATE and status.term > 0,
    )
    vote = cluster.nodes[name].status().vote
    assert vote == name, f"expected {name} to vote for itself, but its vote is {vote}"
    roles = [node.status().role for node in cluster.nodes.values()]
    assert Role.FOLLOWER in roles, "expected random timeouts, but all nodes timed out at once"


def test_newer_term_is_adopted() -> None:
    cluster = start_cluster()
    wait_for(
        cluster,
        "a follower in the candidate's term",
        lambda _, status: status.role == Role.FOLLOWER and status.term > 0,
    )
    terms = [node.status().term for node in cluster.nodes.values()]
    assert len(set(terms)) == 1, f"expected every node to adopt the new term, but saw {terms}"


def test_vote_is_granted() -> None:
    wait_for(
        start_cluster(),
        "a vote for another node",
        lambda name, status: status.vote not in (None, name),
    )


def test_only_majority_elects() -> None:
    cluster = start_cluster(4)
    # The second pair has other voters, so votes from earlier elections would make a majority.
    for partner in ("n2", "n3"):
        cluster.partition("n1", partner)
        for _ in range(200):
            cluster.advance(ms=10)
            roles = [node.status().role for node in cluster.nodes.values()]
            assert Role.LEADER not in roles, "expected no leader with 2 of 4 votes, but saw one"
        lose_all_messages(cluster)
    cluster.crash("n4")
    cluster.heal()
    wait_for_leader(cluster)


# 1B


def test_only_leader_appends() -> None:
    cluster = start_cluster()
    leader = wait_for_leader(cluster)
    follower = "n2" if leader == "n1" else "n1"
    propose(cluster, 1, to=follower)
    expect_log(cluster, [], on=[follower])
    propose(cluster, 2, to=leader)
    expect_log(cluster, [2], on=[leader])


def test_entries_reach_followers() -> None:
    cluster = start_cluster()
    leader = wait_for_leader(cluster)
    propose(cluster, 1, to=leader)
    propose(cluster, 2, to=leader)
    expect_log(cluster, [1, 2], on=cluster.ids)


def expect_no_loss_by_delayed_request() -> None:
    cluster = start_cluster()
    leader = wait_for_leader(cluster)
    cluster.advance(ms=10)
    # One copy of the first request arrives after the second request.
    cluster.set_network(delay_ms=(2, 40), duplication=1)
    propose(cluster, 1, to=leader, wait_ms=0)
    follower = wait_for(
        cluster,
        "an entry on a follower",
        lambda name, _: name != leader and commands(cluster.nodes[name]) == [1],
    )
    cluster.set_network(delay_ms=(2, 2))
    propose(cluster, 2, to=leader, wait_ms=0)
    for _ in range(50):
        before = commands(cluster.nodes[follower])
        cluster.advance(ms=1)
        seen = commands(cluster.nodes[follower])
        assert len(seen) >= len(before), f"expected {follower} to keep {before}, but saw {seen}"


def test_conflicting_entry_is_replaced() -> None:
    expect_no_loss_by_delayed_request()
    cluster = start_cluster()
    old = wait_for_leader(cluster)
    propose(cluster, 1, to=old)
    cluster.partition(old)
    propose(cluster, 2, to=old, wait_ms=20)
    new = wait_for(
        cluster, "a new leader", lambda name, status: name != old and status.role == Role.LEADER
    )
    cluster.heal()
    propose(cluster, 3, to=new, wait_ms=5000)
    # In some designs the old leader wins again, and then its entry is the one that stays.
    kept = 2 if 2 in commands(cluster.nodes[new]) else 3
    expect_log(cluster, [1, kept], on=cluster.ids)


def expect_retry_after_rejection() -> None:
    cluster = start_cluster()
    leader = wait_for_leader(cluster)
    behind = "n2" if leader == "n1" else "n1"
    cluster.crash(behind)
    propose(cluster, 1, to=leader)
    term = cluster.nodes[leader].status().term
    lose_all_messages(cluster)
    # A new leader starts at the end of its log, so the restarted node rejects its first request.
    wait_for(
        cluster, "a new leader", lambda _, status: status.role == Role.LEADER and status.term > term
    )
    cluster.restart(behind)
    cluster.advance(ms=2000)
    expect_log(cluster, [1], on=cluster.ids)


def test_lost_entry_is_resent() -> None:
    expect_retry_after_rejection()
    cluster = start_cluster()
    leader = wait_for_leader(cluster)
    propose(cluster, 1, to=leader)
    cluster.partition("n2" if leader == "n1" else "n1")
    propose(cluster, 2, to=leader, wait_ms=20)
    cluster.heal()
    cluster.advance(ms=5000)
    expect_log(cluster, [1, 2], on=cluster.ids)


def test_only_majority_commits() -> None:
    cluster = start_cluster()
    leader = wait_for_leader(cluster)
    cluster.crash("n2" if leader == "n1" else "n1")
    propose(cluster, 1, to=leader)
    cluster.partition(leader)
    propose(cluster, 2, to=leader)
    node = cluster.nodes[leader]
    seen = commands(node, up_to=node.status().commit_index)
    assert seen == [1], f"expected the leader to commit commands [1], but saw {seen}"
