"""The messages between the store's nodes. You may rename, split or extend these classes.

The sender of a request chooses `operation`, and the reply repeats it so that the two can be
matched.
"""

from dataclasses import dataclass
from typing import TypeAlias

from store.record import Record


@dataclass(slots=True)
class Read:
    """Asks for the receiver's record of a key."""

    key: str
    operation: int


@dataclass(slots=True)
class ReadReply:
    """The reply to Read."""

    record: Record
    operation: int


@dataclass(slots=True)
class Replicate:
    """Asks the receiver to merge this record, and to confirm once it is persisted."""

    key: str
    record: Record
    operation: int


@dataclass(slots=True)
class Replicated:
    """The reply to Replicate."""

    operation: int


Message: TypeAlias = Read | ReadReply | Replicate | Replicated
