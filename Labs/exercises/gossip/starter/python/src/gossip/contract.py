"""The requests, replies and outputs. Leave this file as it is."""

from __future__ import annotations

from dataclasses import dataclass

from labkit.exercise import ExerciseNode


@dataclass(frozen=True)
class Broadcast:
    """A request to get a value to every node. No two requests have the same value."""

    value: int


@dataclass(frozen=True)
class Accepted:
    """The reply to `Broadcast` and to `Add`."""


@dataclass(frozen=True)
class Delivered:
    """An output: this node has learned a value."""

    value: int


@dataclass(frozen=True)
class Add:
    """A request to change the counter. The amount may be negative."""

    amount: int


@dataclass(frozen=True)
class Read:
    """A request for the counter's value, as far as this node knows it."""


@dataclass(frozen=True)
class Total:
    """The reply to `Read`."""

    value: int


class BroadcastNode(ExerciseNode, requests={Broadcast: Accepted}, outputs=[Delivered]):
    """The node of stages GA and GB."""


class CounterNode(ExerciseNode, requests={Add: Accepted, Read: Total}):
    """The node of stage GC."""
