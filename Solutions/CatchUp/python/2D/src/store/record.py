"""What a replica stores for one key."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import NamedTuple, TypeAlias

from labkit import NodeId
from labkit.store import CausalContext, StoreVersion


class Dot(NamedTuple):
    """Identifies a version: the node that accepted it, and that node's count for the key."""

    counter: int
    issuer: NodeId


VersionVector: TypeAlias = dict[NodeId, int]
"""A set of dots: for each issuer, all dots up to a counter."""


def covers(vector: VersionVector, dot: Dot) -> bool:
    return dot.counter <= vector.get(dot.issuer, 0)


def union(left: VersionVector, right: VersionVector) -> VersionVector:
    return left | {issuer: count for issuer, count in right.items() if count > left.get(issuer, 0)}


@dataclass(frozen=True, slots=True)
class Record:
    """A dotted version vector set (Almeida and others, 2014).

    Never change a record or a dict in it, because pending requests may hold the same object.
    `added` and `merged` return a new record instead.
    """

    versions: dict[Dot, StoreVersion] = field(default_factory=dict)
    """The current versions, including tombstones."""
    seen: VersionVector = field(default_factory=dict)
    """Covers the current versions and all that they have superseded."""

    def added(self, version: StoreVersion, context: CausalContext, issuer: NodeId) -> Record:
        """Returns this record with a new write, which replaces every version that `context` covers.

        `context` comes from the client's last read, or is empty. `issuer` is the accepting node; in
        stages 2E and 2F a node id alone may not be enough to keep version numbers unique.
        """
        # A client's retry must not get a second dot.
        if any(each.write == version.write for each in self.versions.values()):
            return self
        known: VersionVector = context.content() or {}
        kept = {dot: each for dot, each in self.versions.items() if not covers(known, dot)}
        # A version that the client has read may arrive later, and must then count as superseded.
        seen = union(self.seen, known)
        dot = Dot(seen.get(issuer, 0) + 1, issuer)
        return Record(kept | {dot: version}, seen | {issuer: dot.counter})

    def merged(self, other: Record) -> Record:
        """Returns the merge of two records. An older version must never replace a newer one."""
        versions = {
            dot: version
            for dot, version in (other.versions | self.versions).items()
            if not self.supersedes(dot) and not other.supersedes(dot)
        }
        return Record(versions, union(self.seen, other.seen))

    def supersedes(self, dot: Dot) -> bool:
        """Whether this record has seen a version and no longer holds it."""
        return dot not in self.versions and covers(self.seen, dot)

    def context(self) -> CausalContext:
        """The causal context that a read returns, and that the client passes to its next write."""
        return CausalContext(self.seen)

    def siblings(self) -> list[StoreVersion]:
        """The versions that a read returns."""
        # A write that the client retried through another replica has two dots, but appears once.
        return list(dict.fromkeys(self.versions[dot] for dot in sorted(self.versions)))
