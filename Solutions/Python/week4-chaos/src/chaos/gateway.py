"""Stage 4C: builds a page from three services, with hedging, circuit breakers and a cache."""

from dataclasses import dataclass

from labkit import Disk, NodeId, Token
from labkit.chaos.breaker import BreakerSettings, ConsecutiveFailures
from labkit.chaos.gateway import (
    Cached,
    Fetch,
    Fetched,
    FetchFailed,
    Fresh,
    GatewayContext,
    GatewayNode,
    GatewayStatus,
    Missing,
    Page,
    PageMessage,
    PagePart,
    PageRequest,
    Section,
)

from chaos.circuit_breaker import CircuitBreaker, Open
from chaos.piece_cache import PieceCache
from chaos.retry_budget import RetryBudget

# Almost every answer arrives sooner (Dean and Barroso, "The Tail at Scale", 2013).
HEDGE_DELAY_MS = 70
PAGE_TIMEOUT_MS = 400
BREAKER = BreakerSettings(ConsecutiveFailures(3), open_ms=1500, timeout_ms=200, slow_ms=150)


@dataclass(slots=True)
class PendingPage:
    user: str
    token: Token
    page: Page
    asked: dict[PagePart, list[NodeId]]
    """The unresolved parts, each with the instances that were called for it."""


@dataclass(slots=True)
class Call:
    page: int
    part: PagePart
    user: str
    instance: NodeId
    started_ms: float
    generation: int


class Gateway(GatewayNode):
    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.pages: dict[int, PendingPage] = {}
        self.calls: dict[int, Call] = {}
        self.breakers = {
            instance: CircuitBreaker(BREAKER) for part in PagePart for instance in part.instances
        }
        # One per part, so that a failing service cannot use up the others' extra requests.
        self.budgets = {part: RetryBudget(reserve=20, percent=15) for part in PagePart}
        self.cache = PieceCache()

    def status(self) -> GatewayStatus:
        states = [type(breaker.state) for breaker in self.breakers.values()]
        return GatewayStatus(len(self.pages), states.count(Open), len(self.cache.entries))

    # Events

    def start(self, disk: Disk, context: GatewayContext) -> None:
        """All state is kept in memory, so there is nothing to load."""

    def handle(self, request: PageRequest, token: Token, context: GatewayContext) -> None:
        page = context.randint(1, 2**60)
        self.pages[page] = PendingPage(request.user, token, Page(), {part: [] for part in PagePart})
        context.set_timer(f"page {page}", PAGE_TIMEOUT_MS)
        for part in PagePart:
            self.budgets[part].earn()
            if not self.start_call(page, part, context):
                self.fall_back(page, part, context)

    def receive(self, message: PageMessage, sender: NodeId, context: GatewayContext) -> None:
        match message:
            case Fetched(piece, number) if piece.is_intact:
                self.end_call(number, piece.text, context)
            case Fetched(_, number) | FetchFailed(number):
                self.end_call(number, None, context)

    def timer_fired(self, timer: str, context: GatewayContext) -> None:
        match timer.split():
            case "page", page:
                for part in PagePart:
                    self.fall_back(int(page), part, context)
            case "hedge", number:
                call = self.calls[int(number)]
                self.call_another(call.page, call.part, context)
            case "attempt", number:
                self.end_call(int(number), None, context)

    # Calls

    def start_call(self, page: int, part: PagePart, context: GatewayContext) -> bool:
        """Calls an instance for an unresolved part. Returns `False` if none is left to call."""
        pending = self.pages.get(page)
        if pending is None or part not in pending.asked:
            return False
        instances, now_ms = part.instances, context.uptime_ms
        first = context.randint(0, len(instances) - 1)
        for instance in instances[first:] + instances[:first]:
            if instance in pending.asked[part]:
                continue
            generation = self.breakers[instance].admit(now_ms)
            if generation is None:
                continue
            number = context.randint(1, 2**60)
            self.calls[number] = Call(page, part, pending.user, instance, now_ms, generation)
            pending.asked[part].append(instance)
            context.send(Fetch(part, pending.user, number), to=instance)
            context.set_timer(f"hedge {number}", HEDGE_DELAY_MS)
            context.set_timer(f"attempt {number}", BREAKER.timeout_ms)
            return True
        return False

    def call_another(self, page: int, part: PagePart, context: GatewayContext) -> None:
        """Calls another instance, if the budget covers it."""
        budget = self.budgets[part]
        if budget.retries > 0 and self.start_call(page, part, context):
            budget.spend()

    def end_call(self, number: int, text: str | None, context: GatewayContext) -> None:
        """Ends a call, unless it has already ended. `text` is `None` if the call failed."""
        call = self.calls.pop(number, None)
        if call is None:
            return
        context.cancel_timer(f"hedge {number}")
        context.cancel_timer(f"attempt {number}")
        now_ms = context.uptime_ms
        is_slow = now_ms - call.started_ms > BREAKER.slow_ms
        self.breakers[call.instance].record(text is None or is_slow, call.generation, now_ms)
        if text is not None:
            self.cache.put(call.part, call.user, text, call.started_ms)
            self.resolve(call.page, call.part, Fresh(text), context)
            return
        self.call_another(call.page, call.part, context)
        if not any(c.page == call.page and c.part is call.part for c in self.calls.values()):
            self.fall_back(call.page, call.part, context)

    # Pages

    def fall_back(self, page: int, part: PagePart, context: GatewayContext) -> None:
        if page in self.pages:
            text = self.cache.get(part, self.pages[page].user, context.uptime_ms)
            self.resolve(page, part, Missing() if text is None else Cached(text), context)

    def resolve(self, page: int, part: PagePart, section: Section, context: GatewayContext) -> None:
        """Resolves a part, unless it is already resolved, and replies after the last part."""
        pending = self.pages.get(page)
        if pending is None or part not in pending.asked:
            return
        del pending.asked[part]
        pending.page[part] = section
        if not pending.asked:
            del self.pages[page]
            context.cancel_timer(f"page {page}")
            context.reply(pending.page, to=pending.token)
