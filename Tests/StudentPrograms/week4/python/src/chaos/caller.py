"""Stage 4A: one circuit breaker per service."""

import logging
from collections import defaultdict
from typing import NamedTuple

from labkit import Token
from labkit.chaos.breaker import (
    Answered,
    BreakerSettings,
    CallerNode,
    CallerStatus,
    CallService,
    Failed,
    Refused,
    Rejected,
    SettingsApplied,
    TimedOut,
    UseSettings,
)
from labkit.chaos.calls import Answer, Ask, Failure, Refusal

from .circuit_breaker import CircuitBreaker, CircuitOpenError

log = logging.getLogger(__name__)


class InFlight(NamedTuple):
    token: Token
    breaker: CircuitBreaker
    ticket: object
    started: float


class Caller(CallerNode):
    def __init__(self, node_id, members):
        self.settings = BreakerSettings()
        self.breakers = defaultdict(lambda: CircuitBreaker(self.settings))
        self.calls: dict[int, InFlight] = {}

    def status(self):
        return CallerStatus(calls=len(self.calls))

    def start(self, disk, ctx):
        pass

    def handle(self, request, token, ctx):
        match request:
            case UseSettings(settings):
                self.settings = settings
                self.breakers.clear()
                ctx.reply(SettingsApplied(), token)
            case CallService(service, question):
                breaker = self.breakers[service]
                try:
                    ticket = breaker.admit(ctx.uptime_ms)
                except CircuitOpenError:
                    log.info("rejecting a call to %s", service)
                    ctx.reply(Rejected(), token)
                    return
                number = ctx.randint(0, 2**63 - 1)
                self.calls[number] = InFlight(token, breaker, ticket, ctx.uptime_ms)
                ctx.send(Ask(question, number), service)
                ctx.set_timer(str(number), self.settings.timeout_ms)

    def receive(self, message, sender, ctx):
        match message:
            case Answer(text, number):
                self.end(number, Answered(text), ctx)
            case Refusal(number):
                self.end(number, Refused(), ctx)
            case Failure(number):
                self.end(number, Failed(), ctx)

    def timer_fired(self, timer, ctx):
        self.end(int(timer), TimedOut(), ctx)

    def end(self, number, reply, ctx):
        if (call := self.calls.pop(number, None)) is None:
            return
        ctx.cancel_timer(str(number))
        ctx.reply(reply, call.token)
        slow = ctx.uptime_ms - call.started > call.breaker.settings.slow_ms
        failed = slow or isinstance(reply, (Failed, TimedOut))
        call.breaker.record(call.ticket, failed, ctx.uptime_ms)
