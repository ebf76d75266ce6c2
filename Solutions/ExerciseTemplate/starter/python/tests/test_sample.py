"""Runs your nodes in the simulator, where breakpoints work. Add your own tests here."""

from labkit.testing import Cluster

from newexercise.contract import NextId
from newexercise.server import Server


def test_two_nodes_issue_different_ids() -> None:
    cluster = Cluster(Server, 2)
    assert cluster.ask(NextId(), to="n1") != cluster.ask(NextId(), to="n2")
