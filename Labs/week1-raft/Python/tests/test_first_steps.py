"""A few tests to start with; add your own.

They use the same simulator as `lab test`, and a breakpoint in a handler works. The same seed
always produces the same run. To run one stage's tests:

    pytest -k 1a
"""

import pytest

from labkit import NodeId
from labkit.raft import Command, Role
from labkit.testing import Cluster

from raft.node import Raft


def leaders(cluster: Cluster[Raft]) -> list[NodeId]:
    return [name for name, node in cluster.nodes.items() if node.status().role == Role.LEADER]


def committed_ids(node: Raft) -> list[int]:
    marks = [node.entry(index) for index in range(1, node.status().commit_index + 1)]
    return [mark.digest for mark in marks if mark is not None]


def test_1a_three_nodes_elect_one_leader_within_two_seconds() -> None:
    cluster = Cluster(Raft, 3, seed=1)
    cluster.advance(ms=2000)
    assert len(leaders(cluster)) == 1


@pytest.mark.parametrize("seed", range(1, 21))
def test_1a_no_node_votes_twice_in_a_term(seed: int) -> None:
    cluster = Cluster(Raft, 5, seed=seed)
    # Messages take as long as an election timeout: several candidates compete in one term.
    cluster.set_network(delay_ms=(1, 200))
    votes: dict[tuple[NodeId, int], NodeId] = {}
    for _ in range(3000):
        cluster.advance(ms=1)
        for name, node in cluster.nodes.items():
            status = node.status()
            if status.vote is not None:
                first_vote = votes.setdefault((name, status.term), status.vote)
                assert status.vote == first_vote, f"{name} in term {status.term}"
    assert votes


def test_1b_an_accepted_command_is_committed_on_every_node() -> None:
    cluster = Cluster(Raft, 3, seed=1)
    cluster.advance(ms=2000)
    assert leaders(cluster)
    cluster.request(Command(id=7), to=leaders(cluster)[0])
    cluster.advance(ms=1000)
    for name, node in cluster.nodes.items():
        assert 7 in committed_ids(node), name


def test_1c_a_restarted_node_keeps_its_term_and_its_vote() -> None:
    cluster = Cluster(Raft, 3, seed=1)
    cluster.advance(ms=2000)
    for name in cluster.ids:
        before = cluster.nodes[name].status()
        cluster.crash(name)
        cluster.restart(name)
        after = cluster.nodes[name].status()
        assert after.term == before.term
        assert after.vote == before.vote
        assert after.role == Role.FOLLOWER
