"""Every type that an exercise's contract may use."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from labkit import NodeId
from labkit.exercise import ExerciseNode


@dataclass(frozen=True)
class Key:
    number: int
    node: NodeId


@dataclass(frozen=True)
class Atoms:
    number: int
    fraction: float
    is_set: bool
    text: str
    data: bytes
    node: NodeId | None
    anything: Any


@dataclass(frozen=True)
class Containers:
    lists: list[tuple[float, ...]]
    by_text: dict[str, bytes | None]
    by_node: dict[NodeId, dict[int, str]]
    by_flag: dict[bool, Key]
    choice: Key | Atoms | None


class EveryNode(
    ExerciseNode, requests={Atoms: Containers | Key}, outputs=[Key], messages=[Atoms, Containers]
):
    pass
