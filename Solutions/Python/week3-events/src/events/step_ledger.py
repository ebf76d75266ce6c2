"""A step service's persistent state."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from enum import Enum, auto

from labkit.events.choreography import SagaAction, SagaStep, StepCancelled, StepDone, StepEvent
from labkit.events.messages import Compensate, Perform

# The services and the user form a ring.
RING = (SagaStep.ORDER, SagaStep.PAYMENT, SagaStep.INVENTORY, SagaStep.SHIPPING)


class Phase(Enum):
    PERFORMING = auto()
    DONE = auto()
    COMPENSATING = auto()
    CANCELLED = auto()


@dataclass
class StepLedger:
    """One step's phase for each order, and the events that the log has not acknowledged.

    A phase only moves forward, so events may be duplicated and arrive in any order.
    """

    step: SagaStep
    phases: dict[str, Phase] = field(default_factory=dict)
    outbox: list[StepEvent] = field(default_factory=list)
    published_count: int = 0

    def copy(self) -> StepLedger:
        return replace(self, phases=dict(self.phases), outbox=list(self.outbox))

    # Neighbours

    @property
    def before(self) -> SagaStep:
        """When that step is done, this one starts."""
        return RING[RING.index(self.step) - 1]

    @property
    def after(self) -> SagaStep:
        """When that step is cancelled, so is this one."""
        return RING[(RING.index(self.step) + 1) % len(RING)]

    def apply(self, event: StepEvent) -> None:
        match event:
            case StepDone(step, order) if step is self.before:
                self.phases.setdefault(order, Phase.PERFORMING)
            case StepCancelled(step, order) if step is self.after:
                self.cancel(order)

    def cancel(self, order: str) -> None:
        """Undoes or blocks the step. Shipping can be cancelled only before it is requested."""
        phase = self.phases.get(order)
        if self.step.is_compensable:
            if phase is not Phase.CANCELLED:
                self.phases[order] = Phase.COMPENSATING
        elif phase is None:
            self.end(order, Phase.CANCELLED)

    # The participant

    def orders_in(self, phase: Phase) -> list[str]:
        return [order for order, current in self.phases.items() if current is phase]

    def requests(self) -> list[Perform | Compensate]:
        """What to send to the participant until it replies."""
        performing, compensating = (
            self.orders_in(Phase.PERFORMING),
            self.orders_in(Phase.COMPENSATING),
        )
        return [
            *(Perform(SagaAction.for_order(order, self.step)) for order in performing),
            *(Compensate(SagaAction.for_order(order, self.step)) for order in compensating),
        ]

    def performed(self, order: str) -> None:
        if self.phases.get(order) is Phase.PERFORMING:
            self.end(order, Phase.DONE)

    def failed(self, order: str) -> None:
        if self.phases.get(order) is Phase.PERFORMING:
            self.end(order, Phase.CANCELLED)

    def compensated(self, order: str) -> None:
        if self.phases.get(order) is Phase.COMPENSATING:
            self.end(order, Phase.CANCELLED)

    # The outbox

    def end(self, order: str, phase: Phase) -> None:
        self.phases[order] = phase
        event = StepDone if phase is Phase.DONE else StepCancelled
        self.outbox.append(event(self.step, order))

    def remove_first_event(self) -> None:
        del self.outbox[0]
        self.published_count += 1
