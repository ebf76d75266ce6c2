"""The reply of every provided service whose behavior a test can set."""

from __future__ import annotations

from dataclasses import dataclass

from labkit._schema import tags


@dataclass(frozen=True, slots=True)
class BehaviorSet:
    """The provided node has adopted the behavior that a test sent it."""


tags(BehaviorSet, 0x19)
