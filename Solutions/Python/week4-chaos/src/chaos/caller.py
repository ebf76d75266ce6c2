"""Stage 4A: calls services on behalf of clients, with one circuit breaker per service."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.chaos.breaker import (
    Answered,
    BreakerSettings,
    CallerContext,
    CallerNode,
    CallerReply,
    CallerRequest,
    CallerStatus,
    CallService,
    Failed,
    Refused,
    Rejected,
    SettingsApplied,
    TimedOut,
    UseSettings,
)
from labkit.chaos.calls import Answer, Ask, CallMessage, Failure, Refusal

from chaos.circuit_breaker import CircuitBreaker, HalfOpen, Open


@dataclass(slots=True)
class Call:
    service: NodeId
    started_ms: float
    token: Token
    generation: int | None
    """Of the breaker that admitted the call, or `None` once new settings have replaced it."""


class Caller(CallerNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.settings = BreakerSettings()
        self.breakers: dict[NodeId, CircuitBreaker] = {}
        # The calls in flight, by number. Each has a timer that is named after its number.
        self.calls: dict[int, Call] = {}

    def status(self) -> CallerStatus:
        states = [type(breaker.state) for breaker in self.breakers.values()]
        return CallerStatus(states.count(Open), states.count(HalfOpen), len(self.calls))

    def start(self, disk: Disk, context: CallerContext) -> None:
        """Breakers are kept in memory, so there is nothing to load."""

    def handle(self, request: CallerRequest, token: Token, context: CallerContext) -> None:
        match request:
            case UseSettings(settings):
                self.use(settings, token, context)
            case CallService(service, question):
                self.call(service, question, token, context)

    def receive(self, message: CallMessage, sender: NodeId, context: CallerContext) -> None:
        match message:
            case Answer(text, number):
                self.end(number, Answered(text), context)
            case Refusal(number):
                self.end(number, Refused(), context)
            case Failure(number):
                self.end(number, Failed(), context)

    def timer_fired(self, timer: str, context: CallerContext) -> None:
        self.end(int(timer), TimedOut(), context)

    def use(self, settings: BreakerSettings, token: Token, context: CallerContext) -> None:
        self.settings = settings
        self.breakers.clear()
        for call in self.calls.values():
            call.generation = None
        context.reply(SettingsApplied(), to=token)

    def call(self, service: NodeId, question: str, token: Token, context: CallerContext) -> None:
        if service not in self.breakers:
            self.breakers[service] = CircuitBreaker(self.settings)
        now_ms = context.uptime_ms
        generation = self.breakers[service].admit(now_ms)
        if generation is None:
            context.reply(Rejected(), to=token)
            return
        # Random, so that a response to a call from before a restart cannot match a new call.
        number = context.randint(1, 2**60)
        self.calls[number] = Call(service, now_ms, token, generation)
        context.send(Ask(question, number), to=service)
        context.set_timer(str(number), self.settings.timeout_ms)

    def end(self, number: int, reply: CallerReply, context: CallerContext) -> None:
        """Ends a call, unless it has already ended."""
        call = self.calls.pop(number, None)
        if call is None:
            return
        context.cancel_timer(str(number))
        context.reply(reply, to=call.token)
        if call.generation is None:
            return
        now_ms = context.uptime_ms
        is_slow = now_ms - call.started_ms > self.settings.slow_ms
        # A refusal is a success, because the service is working.
        is_failure = is_slow or isinstance(reply, Failed | TimedOut)
        self.breakers[call.service].record(is_failure, call.generation, now_ms)
