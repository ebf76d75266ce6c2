"""Write the checks of a graded exercise. `lab read exercises` is the guide."""

from labchecks._events import Client, Event, Operation, Output, Received, Restart, Sent
from labchecks._exercise import Exercise
from labchecks._program import Program
from labchecks._run import Run
from labkit.project import history

__all__ = [
    "Client",
    "Event",
    "Exercise",
    "Operation",
    "Output",
    "Program",
    "Received",
    "Restart",
    "Run",
    "Sent",
    "history",
]
