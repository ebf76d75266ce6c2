"""Stage 4B: a bulkhead (Nygard, "Release It!", 2nd edition, 2018, chapter 5)."""

from collections import deque
from enum import Enum, auto


class Admission(Enum):
    START = auto()
    WAIT = auto()
    FULL = auto()


class Bulkhead:
    """Limits the attempts in flight to one node, and the calls that wait for a permit."""

    def __init__(self, permits: int, max_queued: int) -> None:
        self.permits = permits
        self.max_queued = max_queued
        self.in_flight = 0
        self.queue: deque[int] = deque()

    def admit(self, call: int) -> Admission:
        """Gives a call a permit, or else a place in the queue."""
        if self.in_flight < self.permits:
            self.in_flight += 1
            return Admission.START
        if len(self.queue) >= self.max_queued:
            return Admission.FULL
        self.queue.append(call)
        return Admission.WAIT

    def release(self) -> int | None:
        """Passes a permit to the first queued call and returns that call, or frees the permit."""
        if self.queue:
            return self.queue.popleft()
        self.in_flight -= 1
        return None

    def discard(self, call: int) -> None:
        """Removes a call from the queue, if it is there."""
        if call in self.queue:
            self.queue.remove(call)
