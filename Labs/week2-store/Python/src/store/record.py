"""What a replica stores for one key."""

from __future__ import annotations

from dataclasses import dataclass

from labkit import NodeId
from labkit.store import CausalContext, StoreVersion


@dataclass(frozen=True, slots=True)
class Record:
    """In stage 2C only the newest version, and from 2D on all siblings.

    Give each field a default, so that `Record()` is the record of a key that was never written.
    Never change a record or a dict in it, because pending requests may hold the same object.
    `added` and `merged` return a new record instead.
    """

    def added(self, version: StoreVersion, context: CausalContext, issuer: NodeId) -> Record:
        """Returns this record with a new write, which replaces every version that `context` covers.

        `context` comes from the client's last read, or is empty. `issuer` is the accepting node; in
        stages 2E and 2F a node id alone may not be enough to keep version numbers unique.
        """
        raise NotImplementedError

    def merged(self, other: Record) -> Record:
        """Returns the merge of two records. An older version must never replace a newer one."""
        raise NotImplementedError

    def context(self) -> CausalContext:
        """The causal context that a read returns, and that the client passes to its next write."""
        raise NotImplementedError

    def siblings(self) -> list[StoreVersion]:
        """The versions that a read returns."""
        raise NotImplementedError
