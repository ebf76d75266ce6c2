"""Stage 4A: blocks calls to a failing service."""

from enum import Enum, auto

from labkit.chaos.breaker import BreakerSettings


class State(Enum):
    CLOSED = auto()
    OPEN = auto()
    HALF_OPEN = auto()


class CircuitBreaker:
    """Only `Caller` uses this class, so you can change its attributes and methods freely."""

    def __init__(self, settings: BreakerSettings) -> None:
        self.settings = settings
        self.state = State.CLOSED
        # When the breaker last opened.
        self.open_since_ms = 0.0
        # How many calls have failed since the last success.
        self.failures = 0

    def admit(self, now_ms: float) -> bool:
        """Whether a call may go through now."""
        raise NotImplementedError

    def record(self, is_failure: bool, now_ms: float) -> None:
        """Records the outcome of a call that was let through."""
        raise NotImplementedError
