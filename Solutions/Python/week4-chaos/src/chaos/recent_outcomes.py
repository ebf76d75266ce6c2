"""The outcomes that count toward a closed breaker's limit."""

from labkit.chaos.breaker import BreakerLimit, ConsecutiveFailures, FailureRate


class RecentOutcomes:
    def __init__(self, limit: BreakerLimit) -> None:
        # Whether each call failed, oldest first.
        self.failures: list[bool] = []
        self.limit = limit

    def append(self, is_failure: bool) -> None:
        self.failures.append(is_failure)
        match self.limit:
            case ConsecutiveFailures() if not is_failure:
                self.failures.clear()
            case FailureRate(window=window) if len(self.failures) > window:
                del self.failures[0]

    def has_reached_limit(self) -> bool:
        total, failed = len(self.failures), sum(self.failures)
        match self.limit:
            case ConsecutiveFailures(count):
                return failed >= count
            case FailureRate(percent, _, min_outcomes):
                return total >= min_outcomes and failed * 100 >= percent * total
