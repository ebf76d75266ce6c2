"""The state machine of one saga (Garcia-Molina and Salem, "Sagas", SIGMOD 1987)."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto

from labkit.events.messages import Compensate, Perform
from labkit.events.saga import SagaAction, SagaStep


class Phase(Enum):
    PERFORMING = auto()
    COMPENSATING = auto()
    COMPLETED = auto()
    CANCELLED = auto()


@dataclass(frozen=True, slots=True)
class Saga:
    """An order's progress. Each event returns the next state, or the same one if it is stale."""

    order: str
    phase: Phase = Phase.PERFORMING
    step: SagaStep | None = SagaStep.ORDER
    """The step to perform or compensate. None once the saga has ended."""

    def request(self) -> Perform | Compensate | None:
        """The message whose reply the saga waits for."""
        if self.step is None:
            return None
        # The order id is the same for every start request and after every restart.
        action = SagaAction.for_order(self.order, self.step)
        return Perform(action) if self.phase is Phase.PERFORMING else Compensate(action)

    def performed(self, step: SagaStep) -> Saga:
        if (self.phase, self.step) != (Phase.PERFORMING, step):
            return self
        return Saga(self.order, Phase.PERFORMING if step.next else Phase.COMPLETED, step.next)

    def failed(self, step: SagaStep) -> Saga:
        """The step is not done and never will be, so compensation starts before it."""
        if (self.phase, self.step) != (Phase.PERFORMING, step):
            return self
        return self.compensating(step.previous)

    def compensated(self, step: SagaStep) -> Saga:
        if (self.phase, self.step) != (Phase.COMPENSATING, step):
            return self
        return self.compensating(step.previous)

    def timed_out(self) -> Saga:
        """The step may still be executed, so compensation starts with it, if it can be undone."""
        if self.phase is Phase.PERFORMING and self.step and self.step.is_compensable:
            return self.compensating(self.step)
        return self

    def compensating(self, step: SagaStep | None) -> Saga:
        return Saga(self.order, Phase.COMPENSATING if step else Phase.CANCELLED, step)
