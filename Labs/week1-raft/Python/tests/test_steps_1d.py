"""The tests that `lab next` runs for the steps of 1D."""

from typing import Any

from step_cluster import StepCluster

from labkit import NodeId
from labkit.raft import MAX_APPLIED_ENTRIES, Command, Replica, Role

from raft.node import Raft

# Long enough for several elections.
LATE_MS = 12_000


class Replicas(StepCluster[Replica[Any]]):
    """Gets one command at a time, so that only a node that is down falls behind a snapshot."""

    def __init__(self) -> None:
        super().__init__(lambda node_id, members: Replica(Raft(node_id, members)))
        self.last_command = 0

    def applied_index(self, name: NodeId) -> int:
        return self.nodes[name].ledger.index

    def have_applied(self, index: int) -> bool:
        indices = {self.applied_index(name) for name in self.nodes}
        return len(indices) == 1 and min(indices) >= index

    def expect_status(self, name: NodeId) -> None:
        """Compares the status with what the node's state machine has received."""
        index, status = self.applied_index(name), self.status(name)
        seen = status.commit_index
        assert seen == index, f"expected {name} to report commit index {index}, but saw {seen}"
        seen = status.last_index
        assert seen >= index, f"expected {name}'s last index to be at least {index}, but saw {seen}"

    def expect_applied(self, index: int) -> None:
        self.wait(lambda: self.have_applied(index))
        index = max(index, *(self.status(name).commit_index for name in self.nodes))
        first = next(iter(self.nodes))
        for name, node in self.nodes.items():
            seen = self.applied_index(name)
            assert seen == index, (
                f"expected {name}'s state machine at index {index}, but saw {seen}"
            )
            self.expect_status(name)
            is_same = node.ledger == self.nodes[first].ledger
            assert is_same, f"expected the same state on {first} and {name}, but they differ"

    def propose(self, count: int = 1, *, is_late: bool = False) -> None:
        """If `is_late`, the leader's first messages about the command arrive much later."""
        for _ in range(count):
            self.propose_one(is_late)

    def propose_one(self, is_late: bool) -> None:
        index = self.status(self.wait_for_leader()).last_index + 1
        # A change of leader can lose a proposal.
        for _ in range(3):
            leader = self.wait_for_leader()
            self.last_command += 1
            self.set_delay(LATE_MS if is_late else 2)
            self.request(Command(id=self.last_command), to=leader)
            self.set_delay(2)
            if self.wait(lambda: self.have_applied(index), ms=3000):
                break
        self.expect_applied(index)

    def fill_log(self) -> None:
        """Stops right after every running node has taken a new snapshot."""
        before = {name: self.status(name).snapshot_index for name in self.nodes}
        for name, old in before.items():
            for _ in range(MAX_APPLIED_ENTRIES + 1):
                if self.status(name).snapshot_index > old:
                    break
                self.propose()
            seen = self.status(name).snapshot_index
            assert seen > old, f"expected a new snapshot on {name}, but its index is still {seen}"

    def expect_restored(self, name: NodeId) -> None:
        """Restarts the node."""
        index = self.status(name).snapshot_index
        self.restart(name)
        seen = self.applied_index(name)
        assert seen >= index, f"expected {name} to restore index {index} on start, but saw {seen}"
        self.expect_status(name)

    def catch_up_with_late_snapshot(self, leader: NodeId, behind: NodeId) -> None:
        """The first snapshot for `behind` is delayed, so it catches up through a later one."""
        self.crash(behind)
        self.fill_log()
        self.propose(3)
        # Some leaders send the snapshot with every command, and others only after a rejection.
        self.propose(is_late=True)
        self.restart(behind)
        self.wait(lambda: self.status(behind).leader is not None or self.applied_index(behind) > 0)
        self.set_delay(LATE_MS)
        self.advance(ms=3)
        self.set_delay(2)
        self.expect_applied(self.applied_index(leader))

    def expect_no_harm_from_late_messages(self) -> None:
        leader = self.wait_for_leader()
        before = {name: self.applied_index(name) for name in self.nodes}
        for _ in range(LATE_MS):
            self.advance(ms=1)
            is_leader = self.status(leader).role == Role.LEADER
            assert is_leader, f"expected {leader} to stay leader, but a late message deposed it"
            for name, index in before.items():
                seen = self.applied_index(name)
                assert seen >= index, (
                    f"expected {name} to stay at index {index}, but a late message set it to {seen}"
                )
        self.propose(2)


def test_applied_entries_are_discarded() -> None:
    cluster = Replicas()
    for _ in range(2):
        cluster.fill_log()
        cluster.propose(2)
        for name, node in cluster.nodes.items():
            index = node.status().snapshot_index
            is_gone = node.entry(1) is None and node.entry(index) is None
            assert is_gone, f"expected {name} to report no entries up to {index}, but it has some"
            index, command = cluster.applied_index(name), cluster.last_command
            mark = node.entry(index)
            assert mark is not None and mark.digest == command, (
                f"expected {name} to report command {command} at index {index}, but it does not"
            )


def test_snapshot_survives_restart() -> None:
    cluster = Replicas()
    cluster.fill_log()
    # The first restart finds no entries after the snapshot, and the second finds some.
    for _ in range(2):
        index = cluster.applied_index(cluster.wait_for_leader())
        for name in cluster.ids:
            cluster.expect_restored(name)
            seen = cluster.status(name).last_index
            assert seen >= index, (
                f"expected {name}'s last index to be at least {index}, but saw {seen}"
            )
        cluster.propose(3)


def test_follower_catches_up_from_snapshot() -> None:
    cluster = Replicas()
    cluster.propose(3)
    leader = cluster.wait_for_leader()
    behind, other = cluster.others(leader)
    cluster.crash(behind)
    cluster.fill_log()
    # The remaining node has only a snapshot, and must still win against the outdated log.
    cluster.crash(leader)
    cluster.restart(behind)
    seen = cluster.wait_for_leader()
    assert seen == other, f"expected {other} to win with its newer log, but {seen} won"
    cluster.expect_applied(cluster.applied_index(other))
    cluster.expect_restored(behind)
    cluster.propose(3)


def test_snapshot_of_older_term_is_rejected() -> None:
    cluster = Replicas()
    leader = cluster.wait_for_leader()
    behind, other = cluster.others(leader)
    cluster.catch_up_with_late_snapshot(leader, behind)
    # The third node misses a command, so only the snapshot's receiver can win the next election.
    cluster.crash(other)
    cluster.propose()
    cluster.crash(leader)
    cluster.restart(other)
    cluster.wait_for_leader()
    cluster.propose()
    cluster.expect_no_harm_from_late_messages()


def test_late_requests_change_nothing() -> None:
    cluster = Replicas()
    cluster.propose()
    # When this AppendEntries request arrives, its entry is inside the followers' snapshots.
    cluster.propose(is_late=True)
    leader = cluster.wait_for_leader()
    cluster.catch_up_with_late_snapshot(leader, cluster.others(leader)[0])
    cluster.expect_no_harm_from_late_messages()
