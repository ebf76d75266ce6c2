"""The test that `lab next` runs for the first step of 1C."""

from step_cluster import StepCluster

from labkit.raft import Command, Role

from raft.node import Raft


def test_restarted_node_rejoins() -> None:
    cluster = StepCluster(Raft)
    old = cluster.wait_for_leader()
    for command_id in (1, 2):
        cluster.request(Command(id=command_id), to=old)
        cluster.advance(ms=500)
    cluster.crash(old)
    # A new leader knows nothing about the restarted node's log, so it sends whatever is missing.
    new = cluster.wait_for_leader()
    cluster.request(Command(id=3), to=new)
    cluster.advance(ms=500)
    cluster.restart(old)
    role = cluster.status(old).role
    assert role == Role.FOLLOWER, f"expected {old} to restart as a follower, but it did not"
    cluster.wait(lambda: cluster.applied(old) == [1, 2, 3])
    seen = cluster.applied(old)
    assert seen == [1, 2, 3], f"expected {old} to apply [1, 2, 3] after its restart, but saw {seen}"
