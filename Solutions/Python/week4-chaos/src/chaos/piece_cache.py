"""Stage 4C: the newest answer for each part and user, to show while a service is down."""

from dataclasses import dataclass

from labkit.chaos.gateway import MAX_CACHE_AGE_MS, PagePart


@dataclass(slots=True)
class Entry:
    text: str
    requested_ms: float
    """When the request was sent. The answer is younger, so its age is never underestimated."""

    def is_expired(self, now_ms: float) -> bool:
        return now_ms - self.requested_ms >= MAX_CACHE_AGE_MS


class PieceCache:
    def __init__(self) -> None:
        self.entries: dict[tuple[PagePart, str], Entry] = {}
        self.evicted_ms = 0.0

    def put(self, part: PagePart, user: str, text: str, requested_ms: float) -> None:
        """Stores an answer, unless the cache has the answer to a later request."""
        self.evict(requested_ms)
        entry = self.entries.get((part, user))
        if entry is None or entry.requested_ms <= requested_ms:
            self.entries[part, user] = Entry(text, requested_ms)

    def get(self, part: PagePart, user: str, now_ms: float) -> str | None:
        entry = self.entries.get((part, user))
        return None if entry is None or entry.is_expired(now_ms) else entry.text

    def evict(self, now_ms: float) -> None:
        """Drops expired entries once per maximum age, so that past users take no memory."""
        if now_ms - self.evicted_ms >= MAX_CACHE_AGE_MS:
            self.evicted_ms = now_ms
            self.entries = {
                key: entry for key, entry in self.entries.items() if not entry.is_expired(now_ms)
            }
