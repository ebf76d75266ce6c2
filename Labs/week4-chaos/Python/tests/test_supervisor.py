"""Local tests for stage 4F: `pytest -k 4f`. Add your own; `lab test` checks much more."""

from labkit import NodeId
from labkit.chaos.supervisor import (
    INSTANCES,
    MAX_DETECTION_MS,
    MAX_FAILOVER_MS,
    MAX_UPGRADE_MS,
    HealingMessage,
    Heartbeat,
    InstanceState,
    Issued,
    NumberRequest,
    SupervisorContext,
    Suspected,
    Upgraded,
    UpgradeRequest,
)
from labkit.testing import Cluster

from chaos.supervisor import Supervisor

SUPERVISOR = "n5"


class SupervisorCluster(Cluster[Supervisor]):
    """Runs your supervisor, the provided instances and the store. The seed determines the run."""

    def __init__(self, seed: int = 1) -> None:
        # Each instance's state in its latest heartbeat.
        self.states: dict[NodeId, InstanceState] = {}
        states = self.states

        class ObservedSupervisor(Supervisor):
            def receive(
                self, message: HealingMessage, sender: NodeId, context: SupervisorContext
            ) -> None:
                if isinstance(message, Heartbeat):
                    states[sender] = message.state
                super().receive(message, sender, context)

        super().__init__(ObservedSupervisor, 1, seed=seed, program="supervisor")

    def suspected(self) -> set[NodeId]:
        latest = {output.node: output for output in self.outputs[SUPERVISOR]}
        return {node for node, output in latest.items() if isinstance(output, Suspected)}

    def primary(self) -> NodeId | None:
        """The instance whose latest heartbeat reports the highest epoch."""
        epochs = {state.epoch: node for node, state in self.states.items() if state.epoch}
        return epochs[max(epochs)] if epochs else None

    def request_numbers(self, instance: NodeId, clients: int) -> None:
        for _ in range(clients):
            self.request(NumberRequest(), to=instance)

    def numbers(self) -> list[int]:
        """The numbers that clients have received, sorted."""
        return sorted(reply.number for reply in self.replies.values() if isinstance(reply, Issued))


def test_4f_a_crashed_instance_is_suspected_and_trusted_again() -> None:
    cluster = SupervisorCluster()
    cluster.advance(ms=5000)
    assert cluster.suspected() == set()
    cluster.crash("n3")
    cluster.advance(MAX_DETECTION_MS)
    assert cluster.suspected() == {"n3"}
    cluster.restart("n3")
    cluster.advance(MAX_DETECTION_MS)
    assert cluster.suspected() == set()


def test_4f_an_instance_with_rare_heartbeats_is_trusted() -> None:
    cluster = SupervisorCluster()
    for turn in range(20):
        # As on a shared host, n4 runs briefly, sends one heartbeat and is paused again.
        cluster.resume("n4")
        cluster.advance(ms=10)
        cluster.pause("n4")
        cluster.advance(ms=7500 if turn % 2 else 5500)
        if turn > 10:
            assert cluster.suspected() == set()


def test_4f_another_instance_takes_over() -> None:
    cluster = SupervisorCluster()
    cluster.advance(ms=5000)
    first = cluster.primary()
    assert first is not None
    cluster.request_numbers(first, clients=2)
    cluster.advance(ms=100)
    cluster.crash(first)
    cluster.advance(MAX_FAILOVER_MS)
    second = cluster.primary()
    assert second is not None and second != first
    cluster.request_numbers(second, clients=1)
    cluster.advance(ms=100)
    assert cluster.numbers() == [1, 2, 3]


def test_4f_no_number_is_issued_twice() -> None:
    cluster = SupervisorCluster()
    cluster.advance(ms=5000)
    first = cluster.primary()
    assert first is not None
    # Pause the primary with two requests waiting. It does not notice the failover.
    cluster.pause(first)
    cluster.request_numbers(first, clients=2)
    cluster.advance(MAX_FAILOVER_MS)
    second = cluster.primary()
    assert second is not None and second != first
    cluster.request_numbers(second, clients=2)
    cluster.advance(ms=100)
    cluster.resume(first)
    cluster.advance(ms=100)
    assert cluster.numbers() == [1, 2]


def test_4f_an_upgrade_loses_no_request() -> None:
    cluster = SupervisorCluster()
    cluster.advance(ms=5000)
    upgrade = cluster.request(UpgradeRequest(version=2), to=SUPERVISOR)
    tokens = []
    for _ in range(MAX_UPGRADE_MS // 100):
        if primary := cluster.primary():
            tokens.append(cluster.request(NumberRequest(), to=primary))
        cluster.advance(ms=100)
        if upgrade in cluster.replies:
            break
    assert cluster.replies.get(upgrade) == Upgraded()
    assert [cluster.states[node].version for node in INSTANCES] == [2, 2, 2]
    assert tokens
    assert [token for token in tokens if token not in cluster.replies] == []
