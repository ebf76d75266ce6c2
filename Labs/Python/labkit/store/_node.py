"""The base class of the store's nodes."""

from __future__ import annotations

from abc import abstractmethod
from dataclasses import dataclass, replace
from typing import NoReturn, TypeAlias

from labkit._codec import encode_compactly
from labkit._context import Context
from labkit._contract import derive
from labkit._node import Message, Node
from labkit.store._replies import StoreReply
from labkit.store._requests import StoreRequest

StoreContext: TypeAlias = Context[StoreReply, NoReturn]


@dataclass(slots=True)
class StoreStatus:
    """What diagrams show about a node. It is never checked."""

    keys: int
    """How many keys the node stores."""
    open: int
    """How many requests are pending."""
    hints: int = 0
    """How many records the node keeps for unreachable replicas (stage 2E)."""


class StoreNode(Node[Message, StoreRequest, StoreReply, NoReturn]):
    """A node of the store."""

    # Stages 2E and 2F limit the bytes that a node sends and persists.
    _contract = replace(
        derive(StoreRequest, StoreReply, status=StoreStatus),
        write_message=encode_compactly,
        write_persisted=encode_compactly,
    )

    @abstractmethod
    def status(self) -> StoreStatus:
        """Called after every handler."""


def encoded_size(value: object) -> int:
    """How many bytes a value takes when a `StoreNode` sends or persists it."""
    return len(encode_compactly(value))
