"""What a replica stores for one key: siblings, with a vector per client."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field

from labkit.store import CausalContext, StoreVersion


@dataclass(frozen=True)
class Record:
    versions: frozenset[StoreVersion] = frozenset()
    # For each client, its writes with a number below this one are superseded.
    floor: Counter[int] = field(default_factory=Counter)

    @classmethod
    def of(cls, version: StoreVersion, context: CausalContext) -> Record:
        """The WriteId is the dot, so any node can build a write's record."""
        own = Counter({version.write.client: version.write.number})
        return cls(frozenset([version]), own | Counter(context.content()))

    def merged(self, other: Record) -> Record:
        floor = self.floor | other.floor
        live = (
            v for v in self.versions | other.versions if v.write.number >= floor[v.write.client]
        )
        return Record(frozenset(live), floor)

    def context(self) -> CausalContext:
        read = Counter({v.write.client: v.write.number + 1 for v in self.versions})
        return CausalContext(self.floor | read)

    def siblings(self) -> list[StoreVersion]:
        return sorted(self.versions, key=lambda v: v.write)
