"""Stage 4B: forwards calls, with deadlines, a retry budget and a bulkhead per downstream node."""

from dataclasses import dataclass
from typing import TypeAlias

from labkit import Disk, NodeId, Token
from labkit.chaos.calls import (
    Answer,
    Busy,
    CallMessage,
    Failure,
    GiveUp,
    NotRepeatable,
    Pass,
    ProxyCall,
    Refusal,
)
from labkit.chaos.proxy import (
    Answered,
    GivenUp,
    Overloaded,
    ProxyContext,
    ProxyNode,
    ProxyRequest,
    ProxySettings,
    ProxyStatus,
    Refused,
    SettingsApplied,
    UseSettings,
)

from chaos.bulkhead import Admission, Bulkhead
from chaos.retry_budget import RetryBudget

Result: TypeAlias = Answered | Refused | GivenUp | Overloaded


@dataclass(frozen=True, slots=True)
class Upstream:
    """A proxy that waits for a response with its own call number."""

    node: NodeId
    number: int

    def response(self, result: Result) -> CallMessage:
        match result:
            case Answered(text):
                return Answer(text, self.number)
            case Refused():
                return Refusal(self.number)
            case GivenUp():
                return GiveUp(self.number)
            case Overloaded():
                return Busy(self.number)


@dataclass(slots=True)
class Call:
    request: ProxyCall
    next_node: NodeId
    sender: Token | Upstream
    deadline_ms: float
    attempts: int = 0
    attempt: int | None = None
    """The number of the attempt in flight."""


class Proxy(ProxyNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.calls: dict[int, Call] = {}
        # For each attempt in flight, the number of its call.
        self.attempts: dict[int, int] = {}
        self.use(ProxySettings())

    def use(self, settings: ProxySettings) -> None:
        self.settings = settings
        self.budget = RetryBudget(settings.retry_reserve, settings.retry_percent)
        self.bulkheads: dict[NodeId, Bulkhead] = {}

    def status(self) -> ProxyStatus:
        queued = sum(len(bulkhead.queue) for bulkhead in self.bulkheads.values())
        return ProxyStatus(len(self.attempts), queued, self.budget.retries)

    # Events

    def start(self, disk: Disk, context: ProxyContext) -> None:
        """All state is kept in memory, so there is nothing to load."""

    def handle(self, request: ProxyRequest, token: Token, context: ProxyContext) -> None:
        match request:
            case UseSettings(settings):
                self.use(settings)
                context.reply(SettingsApplied(), to=token)
            case ProxyCall():
                self.accept(request, token, context)

    def receive(self, message: CallMessage, sender: NodeId, context: ProxyContext) -> None:
        match message:
            case Answer(text, attempt):
                self.end_attempt(attempt, Answered(text), context)
            case Pass(request, number):
                self.accept(request, Upstream(sender, number), context)
            case Refusal(attempt):
                self.end_attempt(attempt, Refused(), context)
            case GiveUp(attempt):
                self.end_attempt(attempt, GivenUp(), context)
            case Failure(attempt) | Busy(attempt):
                self.end_attempt(attempt, message, context)

    def timer_fired(self, timer: str, context: ProxyContext) -> None:
        match timer.split():
            case "deadline", number:
                self.end_call(int(number), GivenUp(), context)
            case "retry", number:
                self.submit(int(number), context)
            case "attempt", attempt:
                # As after a failure, the service may have executed the call.
                self.end_attempt(int(attempt), Failure(int(attempt)), context)

    # Calls

    def accept(self, request: ProxyCall, sender: Token | Upstream, context: ProxyContext) -> None:
        if not request.route:
            return
        number = context.randint(1, 2**60)
        deadline_ms = context.uptime_ms + request.time_left_ms
        self.calls[number] = Call(request, request.route[0], sender, deadline_ms)
        self.budget.earn()
        context.set_timer(f"deadline {number}", request.time_left_ms)
        self.submit(number, context)

    def submit(self, number: int, context: ProxyContext) -> None:
        """Starts an attempt as soon as a permit is free, unless the call has no time left."""
        call = self.calls[number]
        if call.deadline_ms <= context.uptime_ms:
            return
        match self.bulkhead(call.next_node).admit(number):
            case Admission.START:
                self.start_attempt(number, context)
            case Admission.FULL:
                self.end_call(number, Overloaded() if call.attempts == 0 else GivenUp(), context)

    def retry(self, number: int, context: ProxyContext) -> None:
        """Schedules a retry if time and budget remain, and otherwise gives up."""
        call = self.calls[number]
        doubled_ms = self.settings.backoff_ms * 2 ** (call.attempts - 1)
        limit_ms = min(doubled_ms, self.settings.max_backoff_ms)
        wait_ms = context.randint(0, limit_ms * 1000) / 1000
        if context.uptime_ms + wait_ms < call.deadline_ms and self.budget.spend():
            context.set_timer(f"retry {number}", wait_ms)
        else:
            self.end_call(number, GivenUp(), context)

    def end_call(self, number: int, result: Result, context: ProxyContext) -> None:
        call = self.calls.pop(number)
        context.cancel_timer(f"deadline {number}")
        context.cancel_timer(f"retry {number}")
        if isinstance(call.sender, Token):
            context.reply(result, to=call.sender)
        else:
            context.send(call.sender.response(result), to=call.sender.node)
        self.bulkhead(call.next_node).discard(number)
        if call.attempt is not None:
            del self.attempts[call.attempt]
            context.cancel_timer(f"attempt {call.attempt}")
            self.release_permit(call.next_node, context)

    # Attempts

    def start_attempt(self, number: int, context: ProxyContext) -> None:
        call = self.calls[number]
        call.attempt = context.randint(1, 2**60)
        call.attempts += 1
        self.attempts[call.attempt] = number
        request = call.request
        time_left_ms = call.deadline_ms - context.uptime_ms
        forwarded = ProxyCall(request.question, request.route[1:], time_left_ms, request.repetition)
        context.send(Pass(forwarded, call.attempt), to=call.next_node)
        context.set_timer(f"attempt {call.attempt}", self.settings.attempt_timeout_ms)

    def end_attempt(
        self, attempt: int, outcome: Result | Failure | Busy, context: ProxyContext
    ) -> None:
        """Ends an attempt and releases its permit, unless it has already ended."""
        number = self.attempts.pop(attempt, None)
        if number is None:
            return
        call = self.calls[number]
        call.attempt = None
        context.cancel_timer(f"attempt {attempt}")
        match outcome:
            case Failure() if call.request.repetition == NotRepeatable():
                self.end_call(number, GivenUp(), context)
            case Failure() | Busy():
                self.retry(number, context)
            case _:
                self.end_call(number, outcome, context)
        self.release_permit(call.next_node, context)

    def release_permit(self, node: NodeId, context: ProxyContext) -> None:
        """Passes a permit to the first queued call that has time left."""
        while (number := self.bulkhead(node).release()) is not None:
            if self.calls[number].deadline_ms > context.uptime_ms:
                self.start_attempt(number, context)
                return

    def bulkhead(self, node: NodeId) -> Bulkhead:
        if node not in self.bulkheads:
            self.bulkheads[node] = Bulkhead(self.settings.permits, self.settings.max_queued)
        return self.bulkheads[node]
