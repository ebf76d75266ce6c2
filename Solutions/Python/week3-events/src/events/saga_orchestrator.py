"""Runs a saga for each order (stage 3D)."""

from labkit import Disk, NodeId, Token
from labkit.events.messages import Compensated, Failed, Performed, ServiceMessage
from labkit.events.saga import (
    MIN_STEP_TIMEOUT_MS,
    Cancelled,
    Completed,
    GetOutcome,
    NoSuchOrder,
    OrchestratorNode,
    Running,
    SagaContext,
    SagaReply,
    SagaRequest,
    SagaStatus,
    Start,
    Started,
)

from events.saga import Phase, Saga

RETRY_TIMER = "retry"
RETRY_MS = 150
STEP_TIMEOUT_MS = MIN_STEP_TIMEOUT_MS + 200


class SagaOrchestrator(OrchestratorNode):
    """Persists each saga's state before it sends the request for that state.

    Any request may be sent again, because participants execute a step only once.
    """

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.sagas: dict[str, Saga] = {}
        # When each unfinished saga first requested its current step, since the last restart.
        self.requested_ms: dict[str, float] = {}

    def status(self) -> SagaStatus:
        phases = [self.sagas[order].phase for order in self.requested_ms]
        forward = phases.count(Phase.PERFORMING)
        return SagaStatus(forward, back=len(phases) - forward, ended=len(self.sagas) - len(phases))

    # Events

    def start(self, disk: Disk, context: SagaContext) -> None:
        for saga in disk.values():
            self.enter(saga, context)
        context.set_timer(RETRY_TIMER, RETRY_MS)

    def handle(self, request: SagaRequest, token: Token, context: SagaContext) -> None:
        match request:
            case Start(order):
                if order not in self.sagas:
                    self.update(Saga(order), context)
                context.reply(Started(), to=token)
            case GetOutcome(order):
                context.reply(self.outcome(order), to=token)

    def receive(self, message: ServiceMessage, sender: NodeId, context: SagaContext) -> None:
        # NotNow needs no branch, because the timer retries every unfinished saga.
        match message:
            case Performed(action) if action.order in self.sagas:
                self.update(self.sagas[action.order].performed(action.step), context)
            case Failed(action) if action.order in self.sagas:
                self.update(self.sagas[action.order].failed(action.step), context)
            case Compensated(action) if action.order in self.sagas:
                self.update(self.sagas[action.order].compensated(action.step), context)

    def timer_fired(self, timer: str, context: SagaContext) -> None:
        for order, requested_ms in list(self.requested_ms.items()):
            saga = self.sagas[order]
            if context.uptime_ms - requested_ms > STEP_TIMEOUT_MS and saga.timed_out() != saga:
                self.update(saga.timed_out(), context)
            else:
                self.send_request(saga, context)
        context.set_timer(RETRY_TIMER, RETRY_MS)

    # Sagas

    def outcome(self, order: str) -> SagaReply:
        if order not in self.sagas:
            return NoSuchOrder()
        match self.sagas[order].phase:
            case Phase.COMPLETED:
                return Completed()
            case Phase.CANCELLED:
                return Cancelled()
        return Running()

    def update(self, saga: Saga, context: SagaContext) -> None:
        """Persists a saga's state and acts on it, unless it is unchanged."""
        if saga != self.sagas.get(saga.order):
            context.persist(saga.order, saga)
            self.enter(saga, context)

    def enter(self, saga: Saga, context: SagaContext) -> None:
        self.sagas[saga.order] = saga
        if saga.step is None:
            self.requested_ms.pop(saga.order, None)
        else:
            self.requested_ms[saga.order] = context.uptime_ms
            self.send_request(saga, context)

    def send_request(self, saga: Saga, context: SagaContext) -> None:
        if request := saga.request():
            context.send(request, to=request.action.step.participant)
