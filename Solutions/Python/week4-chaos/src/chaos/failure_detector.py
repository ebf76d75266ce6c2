"""Stage 4F: a phi accrual failure detector (Hayashibara et al., 2004)."""

import math
from collections import deque

WINDOW = 100
# With normally distributed intervals, one in a billion is longer than this: phi is 9.
DEVIATIONS = 6
# Very regular heartbeats have almost no deviation, but one of them can still be late or lost.
MIN_DEVIATION_MS = 50


class FailureDetector:
    """Learns one instance's heartbeat intervals, and decides when its silence is too long."""

    def __init__(self) -> None:
        self.heard_at_ms = 0.0
        self.timeout_ms = 2000.0
        # An initial estimate of about one second, which the first heartbeats replace.
        self.intervals_ms = deque([750.0, 1250.0], maxlen=WINDOW)

    def is_suspicious(self, now_ms: float) -> bool:
        return now_ms - self.heard_at_ms > self.timeout_ms

    def hear(self, now_ms: float, has_restarted: bool) -> None:
        """Records a heartbeat. The silence before a restart was downtime, not an interval."""
        if not has_restarted:
            self.intervals_ms.append(now_ms - self.heard_at_ms)
        self.heard_at_ms = now_ms
        count = len(self.intervals_ms)
        mean = sum(self.intervals_ms) / count
        # The same as `statistics.pstdev`, whose exact arithmetic is too slow for every heartbeat.
        deviation = math.dist(self.intervals_ms, [mean] * count) / math.sqrt(count)
        self.timeout_ms = mean + DEVIATIONS * max(deviation, MIN_DEVIATION_MS)
