"""What the tests for the steps of 1C, 1D and 1E share."""

from collections.abc import Callable
from typing import Any, TypeVar

from labkit import NodeId
from labkit.raft import Applied, RaftStatus, Role
from labkit.testing import Cluster

N = TypeVar("N", bound=Any)


class StepCluster(Cluster[N]):
    """Three nodes. Every message takes 2 ms, so that a test can stop before the next arrives."""

    def __init__(self, make: Callable[[NodeId, list[NodeId]], N]) -> None:
        super().__init__(make, 3, seed=1)
        self.set_delay(2)

    def set_delay(self, ms: int) -> None:
        """Affects only the messages that are sent from now on."""
        self.set_network(delay_ms=(ms, ms))

    def status(self, name: NodeId) -> RaftStatus:
        status: RaftStatus = self.nodes[name].status()
        return status

    def others(self, name: NodeId) -> list[NodeId]:
        return [other for other in self.ids if other != name]

    def wait(self, is_done: Callable[[], bool], ms: int = 15_000) -> bool:
        """Stops as soon as the condition holds, and returns whether it does."""
        for _ in range(ms):
            if is_done():
                return True
            self.advance(ms=1)
        return is_done()

    def wait_for_leader(self, other_than: NodeId | None = None) -> NodeId:
        def leaders() -> list[NodeId]:
            candidates = [name for name in self.nodes if name != other_than]
            return [name for name in candidates if self.status(name).role == Role.LEADER]

        assert self.wait(lambda: bool(leaders())), "expected a leader within 15 s, but saw none"
        return max(leaders(), key=lambda name: self.status(name).term)

    def applied(self, name: NodeId) -> list[int]:
        """The ids of the commands that the node has output since it last started."""
        outputs = [output for output in self.outputs[name] if isinstance(output, Applied)]
        return [output.command.id for output in outputs if output.command]
