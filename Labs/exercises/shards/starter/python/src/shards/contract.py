"""What a replica exchanges with clients and provided nodes. Leave this file as it is."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from labkit import NodeId
from labkit.exercise import ExerciseNode

CONTROLLER: NodeId = "n1"


def shard_of(key: str) -> int:
    """One of the shards 0 to 3. Keys are "k0", "k1" and so on."""
    return int(key[1:]) % 4


def group_of(replica: NodeId) -> int:
    """One of the groups 1 to 3."""
    return (int(replica[1:]) - 3) // 2


def replicas_of(group: int) -> list[NodeId]:
    return [f"n{2 * group + 3}", f"n{2 * group + 4}"]


def log_of(group: int) -> NodeId:
    return f"n{group + 1}"


@dataclass(frozen=True)
class Get:
    """A request. A client's `sequence` grows with each operation, and a retry repeats it."""

    key: str
    client: int
    sequence: int


@dataclass(frozen=True)
class Append:
    """A request to add `text` to the end of the key's value."""

    key: str
    text: str
    client: int
    sequence: int


@dataclass(frozen=True)
class Value:
    """The reply to `Get`. A key's value is "" at first."""

    text: str


@dataclass(frozen=True)
class Done:
    """The reply to `Append`."""


@dataclass(frozen=True)
class WrongGroup:
    """The reply if this group does not serve the key's shard now."""


@dataclass(frozen=True)
class Propose:
    """To your group's log: append this entry, which is any value of yours."""

    entry: Any


@dataclass(frozen=True)
class Committed:
    """From the log: entries with consecutive indices. The log's first index is 1."""

    first: int
    entries: list[Any]


@dataclass(frozen=True)
class Applied:
    """To the log: never send this replica the entries up to this index again."""

    index: int


@dataclass(frozen=True)
class Query:
    """To the controller: send the configuration with this number, if it exists."""

    number: int


@dataclass(frozen=True)
class Configuration:
    """From the controller. `owners[shard]` is a group."""

    number: int
    owners: tuple[int, ...]


INITIAL = Configuration(0, (1, 1, 2, 2))


class ReplicaNode(
    ExerciseNode,
    requests={Get: Value | WrongGroup, Append: Done | WrongGroup},
    messages=[Propose, Committed, Applied, Query, Configuration],
):
    """The base class of your node."""
