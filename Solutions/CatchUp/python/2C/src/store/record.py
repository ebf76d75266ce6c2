"""What a replica stores for one key."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from labkit import NodeId
from labkit.store import CausalContext, StoreVersion


class Timestamp(NamedTuple):
    """Orders the versions of a key. The node that assigned the counter breaks ties."""

    counter: int
    issuer: NodeId


NEVER_WRITTEN = Timestamp(0, "")


@dataclass(frozen=True, slots=True)
class Record:
    """In stage 2C only the newest version, and from 2D on all siblings.

    The last writer wins, so one of two concurrent writes is lost. `2D.siblings` fails until you
    rewrite this class. `Record()` must remain the record of a key that was never written.

    Never change a record or a dict in it, because pending requests may hold the same object.
    `added` and `merged` return a new record instead.
    """

    newest: StoreVersion | None = None
    timestamp: Timestamp = NEVER_WRITTEN

    def added(self, version: StoreVersion, context: CausalContext, issuer: NodeId) -> Record:
        """Returns this record with a new write, which replaces every version that `context` covers.

        `context` comes from the client's last read, or is empty. `issuer` is the accepting node; in
        stages 2E and 2F a node id alone may not be enough to keep version numbers unique.
        """
        # A client's retry must not get a second timestamp.
        if self.newest is not None and self.newest.write == version.write:
            return self
        # The client may have read a version that has not reached this replica yet.
        read: Timestamp = context.content() or NEVER_WRITTEN
        return Record(version, Timestamp(max(self.timestamp, read).counter + 1, issuer))

    def merged(self, other: Record) -> Record:
        """Returns the merge of two records. An older version must never replace a newer one."""
        return other if other.timestamp > self.timestamp else self

    def context(self) -> CausalContext:
        """The causal context that a read returns, and that the client passes to its next write."""
        return CausalContext(self.timestamp)

    def siblings(self) -> list[StoreVersion]:
        """The versions that a read returns."""
        return [] if self.newest is None else [self.newest]
