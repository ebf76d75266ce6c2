"""What week 2's probes share."""

import re
from typing import Any, NoReturn

from labkit import _errors, _sources
from labkit._context import Context, Output, Reply
from labkit._node import Disk, Node, Request
from labkit._values import NodeId


class Probe(Node[Any, Request, Reply, Output]):
    """A provided node that holds one of your objects, and calls it for the tests."""

    def start(self, disk: Disk, context: Context[Reply, Output]) -> None:
        pass

    def receive(self, message: Any, sender: NodeId, context: Context[Reply, Output]) -> None:
        pass

    def timer_fired(self, timer: NoReturn, context: Context[Reply, Output]) -> None:
        pass


def attribute_effects(owner: object, method: str) -> None:
    """Makes screens show a method of the student's beside the probe's next effects."""
    _sources.probed = getattr(owner, method, None)


def check_in_place(function: str, target: object, result: object) -> None:
    """Refuses a method that returns a changed copy, because the probe would miss the change."""
    if result is not None and result is not target:
        raise _errors.wrong_result(function, "None", result)


def stable_repr(value: object) -> str:
    """`repr` without the addresses of objects, which differ between runs."""
    return re.sub(r" at 0x[0-9a-f]+>", ">", repr(value))
