"""A Lamport clock (Lamport, 1978)."""


class LamportClock:
    """Gives every cause a smaller timestamp than its effect."""

    def __init__(self) -> None:
        # The timestamp of the latest event.
        self.time = 0

    def tick(self) -> int:
        """Counts a local or send event, and returns its timestamp."""
        raise NotImplementedError

    def receive(self, time: int) -> int:
        """Counts the receipt of a message sent at `time`, and returns that event's timestamp."""
        raise NotImplementedError
