"""Stage 4B: deadlines, retries and bulkheads."""

import itertools
from collections import defaultdict, deque
from dataclasses import dataclass, field, replace

from labkit import NodeId, Token
from labkit.chaos.calls import (
    Answer,
    Busy,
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
    ProxyNode,
    ProxySettings,
    ProxyStatus,
    Refused,
    SettingsApplied,
    UseSettings,
)


@dataclass(eq=False)
class Job:
    id: int
    call: ProxyCall
    origin: Token | tuple[NodeId, int]
    deadline: float
    retries: int = 0
    attempt: int | None = None

    @property
    def target(self) -> NodeId:
        return self.call.route[0]


@dataclass
class Bulkhead:
    active: int = 0
    queue: deque[Job] = field(default_factory=deque)


class Proxy(ProxyNode):
    def __init__(self, node_id, members):
        self.cfg = ProxySettings()
        self.budget = 0.0
        self.ids = itertools.count(1)
        self.jobs: dict[int, Job] = {}
        self.attempts: dict[int, Job] = {}
        self.bulkheads = defaultdict(Bulkhead)

    def status(self):
        return ProxyStatus(under_way=len(self.attempts), retries=int(self.budget))

    def start(self, disk, ctx):
        pass

    def handle(self, request, token, ctx):
        match request:
            case UseSettings(settings):
                self.cfg, self.budget = settings, float(settings.retry_reserve)
                ctx.reply(SettingsApplied(), to=token)
            case ProxyCall():
                self.accept(request, token, ctx)

    def receive(self, message, sender, ctx):
        if isinstance(message, Pass):
            return self.accept(message.proxy_call, (sender, message.call), ctx)
        if (job := self.attempts.get(message.call)) is None:
            return
        match message:
            case Answer(text):
                self.finish(job, Answered(text), ctx)
            case Refusal():
                self.finish(job, Refused(), ctx)
            case GiveUp():
                self.finish(job, GivenUp(), ctx)
            case Failure() | Busy():
                self.failed(job, ctx, executed=isinstance(message, Failure))

    def timer_fired(self, timer, ctx):
        kind, _, number = timer.partition(":")
        job = self.jobs[int(number)]
        match kind:
            case "timeout":
                self.failed(job, ctx, executed=True)
            case "backoff" if not self.is_full(job.target):
                self.enqueue(job, ctx)
            case _:
                self.finish(job, GivenUp(), ctx)

    def is_full(self, node):
        bulkhead = self.bulkheads[node]
        return bulkhead.active >= self.cfg.permits and len(bulkhead.queue) >= self.cfg.max_queued

    def accept(self, call, origin, ctx):
        self.budget = min(self.cfg.retry_reserve, self.budget + self.cfg.retry_percent / 100)
        if call.time_left_ms <= 0:
            return self.respond(origin, GivenUp(), ctx)
        if self.is_full(call.route[0]):
            return self.respond(origin, Overloaded(), ctx)
        job = Job(next(self.ids), call, origin, ctx.uptime_ms + call.time_left_ms)
        self.jobs[job.id] = job
        ctx.set_timer(f"deadline:{job.id}", call.time_left_ms)
        self.enqueue(job, ctx)

    def enqueue(self, job, ctx):
        self.bulkheads[job.target].queue.append(job)
        self.drain(job.target, ctx)

    def drain(self, node, ctx):
        bulkhead = self.bulkheads[node]
        while bulkhead.queue and bulkhead.active < self.cfg.permits:
            job = bulkhead.queue.popleft()
            left = job.deadline - ctx.uptime_ms
            if left <= 0:
                continue  # Its deadline timer replies.
            bulkhead.active += 1
            job.attempt = next(self.ids)
            self.attempts[job.attempt] = job
            onward = replace(job.call, route=job.call.route[1:], time_left_ms=left)
            ctx.send(Pass(onward, job.attempt), to=node)
            ctx.set_timer(f"timeout:{job.id}", self.cfg.attempt_timeout_ms)

    def release(self, job, ctx):
        if self.attempts.pop(job.attempt, None):
            ctx.cancel_timer(f"timeout:{job.id}")
            self.bulkheads[job.target].active -= 1
            self.drain(job.target, ctx)

    def failed(self, job, ctx, *, executed):
        unsafe = executed and isinstance(job.call.repetition, NotRepeatable)
        if unsafe or self.budget < 1:
            return self.finish(job, GivenUp(), ctx)
        self.release(job, ctx)
        self.budget -= 1
        cap = min(self.cfg.backoff_ms * 2**job.retries, self.cfg.max_backoff_ms)
        job.retries += 1
        ctx.set_timer(f"backoff:{job.id}", ctx.randint(0, cap))

    def finish(self, job, reply, ctx):
        del self.jobs[job.id]
        for kind in ("deadline", "backoff"):
            ctx.cancel_timer(f"{kind}:{job.id}")
        if job in (queue := self.bulkheads[job.target].queue):
            queue.remove(job)
        self.respond(job.origin, reply, ctx)
        self.release(job, ctx)

    def respond(self, origin, reply, ctx):
        match origin, reply:
            case (node, number), Answered(text):
                ctx.send(Answer(text, number), to=node)
            case (node, number), _:
                kind = {Refused: Refusal, GivenUp: GiveUp, Overloaded: Busy}[type(reply)]
                ctx.send(kind(number), to=node)
            case _:
                ctx.reply(reply, to=origin)
