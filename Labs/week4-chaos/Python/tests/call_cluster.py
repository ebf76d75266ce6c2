"""What the tests of 4A and 4B share: a cluster with the provided services."""

from typing import Any, TypeVar

from labkit import Node, NodeId
from labkit.chaos.calls import AskReceived, PassReceived, ProxyCall, ServiceBehavior, ServiceOutcome
from labkit.testing import Cluster

USERS, ORDERS = "n1", "n2"
# The node that clients call, and the second proxy in stage 4B.
FRONT, BACK = "n3", "n4"

N = TypeVar("N", bound=Node[Any, Any, Any, Any])


class CallCluster(Cluster[N]):
    def arrange(
        self, question: str, *outcomes: ServiceOutcome, service: NodeId = USERS, delay_ms: int = 0
    ) -> None:
        """Sets how a service responds to a question on the first attempt, the second, and so on."""
        for attempt, outcome in enumerate(outcomes, start=1):
            self.request(ServiceBehavior(question, outcome, delay_ms, attempt), to=service)

    def forwarded(self) -> list[ProxyCall]:
        """The calls that reached the services through a proxy."""
        outputs = self.outputs[USERS] + self.outputs[ORDERS]
        return [output.proxy_call for output in outputs if isinstance(output, PassReceived)]

    def times_asked(self, question: str) -> int:
        """How many times the services received this question."""
        asked = (self.outputs[USERS] + self.outputs[ORDERS]).count(AskReceived(question))
        return asked + sum(call.question == question for call in self.forwarded())
