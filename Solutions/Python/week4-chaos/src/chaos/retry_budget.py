"""Stage 4B: a retry budget (Beyer et al., "Site Reliability Engineering", 2016, chapter 21)."""


class RetryBudget:
    """Incoming calls earn retries, so that retries stay a small share of the traffic."""

    def __init__(self, reserve: int, percent: int) -> None:
        self.reserve = reserve
        self.percent = percent
        # Whole hundredths of a retry, because sums of floats would be rounded.
        self.hundredths = reserve * 100

    @property
    def retries(self) -> int:
        return self.hundredths // 100

    def earn(self) -> None:
        """Records an incoming call."""
        self.hundredths = min(self.hundredths + self.percent, self.reserve * 100)

    def spend(self) -> bool:
        """Pays for a retry, or returns `False` if the budget does not cover one."""
        if self.retries == 0:
            return False
        self.hundredths -= 100
        return True
