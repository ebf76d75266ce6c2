"""Small values that every week uses."""

from dataclasses import dataclass
from typing import TypeAlias

NodeId: TypeAlias = str
"""A node's name: "n1", "n2" and so on."""

MAX_NODES = 64
NODE_NAMES: tuple[NodeId, ...] = tuple(f"n{number}" for number in range(MAX_NODES + 1))
# The wire format writes "no node" as 0.
NODE_NUMBERS: dict[NodeId | None, int] = {None: 0} | {
    NODE_NAMES[number]: number for number in range(1, MAX_NODES + 1)
}


@dataclass(frozen=True, slots=True, order=True)
class Token:
    """Identifies a request that is waiting for its reply.

    Only the node that received the request can reply, and only until it crashes.
    """

    client: int
    operation: int

    def __str__(self) -> str:
        return f"c{self.client}#{self.operation}"


@dataclass(slots=True)
class EntryMark:
    """The term and digest of a log entry, which is enough to compare two logs."""

    term: int
    digest: int
