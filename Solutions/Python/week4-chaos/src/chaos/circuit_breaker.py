"""Stage 4A: a circuit breaker (Nygard, "Release It!", 2nd edition, 2018, chapter 5)."""

from dataclasses import dataclass
from typing import TypeAlias

from labkit.chaos.breaker import BreakerSettings

from chaos.recent_outcomes import RecentOutcomes


@dataclass(frozen=True, slots=True)
class Closed:
    outcomes: RecentOutcomes


@dataclass(frozen=True, slots=True)
class Open:
    since_ms: float


@dataclass(frozen=True, slots=True)
class HalfOpen:
    successes: int
    is_probing: bool


State: TypeAlias = Closed | Open | HalfOpen


class CircuitBreaker:
    """Rejects calls for a while after too many failures, and then admits one probe at a time.

    All times must come from the monotonic clock.
    """

    state: State

    def __init__(self, settings: BreakerSettings) -> None:
        self.state = Closed(RecentOutcomes(settings.limit))
        # Counts the state changes, because an outcome counts only in the state that admitted it.
        self.generation = 0
        self.settings = settings

    def admit(self, now_ms: float) -> int | None:
        """Returns the generation to pass to `record`, or `None` if the call is rejected."""
        if isinstance(self.state, Open) and now_ms - self.state.since_ms >= self.settings.open_ms:
            self.enter(HalfOpen(successes=0, is_probing=False))
        match self.state:
            case Open() | HalfOpen(is_probing=True):
                return None
            case HalfOpen(successes):
                self.state = HalfOpen(successes, is_probing=True)
        return self.generation

    def record(self, is_failure: bool, generation: int, now_ms: float) -> None:
        """Records the outcome of a call that was admitted in this generation."""
        if generation != self.generation:
            return
        match self.state:
            case Closed(outcomes):
                outcomes.append(is_failure)
                if outcomes.has_reached_limit():
                    self.enter(Open(now_ms))
            case HalfOpen() if is_failure:
                self.enter(Open(now_ms))
            case HalfOpen(successes) if successes + 1 < self.settings.probes:
                self.state = HalfOpen(successes + 1, is_probing=False)
            case HalfOpen():
                self.enter(Closed(RecentOutcomes(self.settings.limit)))

    def enter(self, state: State) -> None:
        self.state = state
        self.generation += 1
