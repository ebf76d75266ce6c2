"""The provided systems' nodes, metrics and guarantees."""

from dataclasses import dataclass
from enum import Enum

from labkit.chaos.experiments._types import AtLeast, AtMost, Condition


class Reading(Enum):
    """What a metric counts when it is sampled at the end of a second."""

    PER_SECOND = "per second"
    SO_FAR = "so far"
    NOW = "now"


@dataclass(frozen=True, slots=True)
class Guarantee:
    """What a correct system guarantees as long as at most one node has a fault."""

    condition: Condition
    suspended_by: tuple[str, ...] = ()
    """A fault on one of these nodes suspends it, until `recovery_seconds` after the fault ends."""
    recovery_seconds: int = 0


@dataclass(frozen=True, slots=True)
class Metric:
    """A quantity that is sampled once per second."""

    name: str
    reading: Reading
    guarantee: Guarantee | None = None


@dataclass(frozen=True, slots=True)
class SystemSpec:
    """A system's specification, which is the same for all of its builds."""

    name: str
    nodes: tuple[str, ...]
    """The nodes that a fault can hit."""
    metrics: tuple[Metric, ...]


def _metric(
    condition: Condition, reading: Reading, *suspended_by: str, recovery_seconds: int = 0
) -> Metric:
    return Metric(condition.metric, reading, Guarantee(condition, suspended_by, recovery_seconds))


REQUESTS_FAILED = Metric("requests failed", Reading.SO_FAR)
"""Every system has this metric."""

COUNTER = SystemSpec(
    "counter",
    ("front", "counter"),
    (
        _metric(
            AtLeast(5, "clicks counted"), Reading.PER_SECOND, "front", "counter", recovery_seconds=3
        ),
        _metric(AtMost(0, "clicks miscounted"), Reading.NOW),
        REQUESTS_FAILED,
    ),
)
"""The practice system: the front forwards visitors' clicks to the counter."""

QUEUE = SystemSpec(
    "queue",
    ("broker", "worker 1", "worker 2"),
    (
        _metric(AtLeast(2, "jobs done"), Reading.PER_SECOND, "broker", recovery_seconds=4),
        _metric(AtMost(0, "jobs lost"), Reading.NOW, "broker", recovery_seconds=4),
        _metric(AtMost(0, "jobs charged twice"), Reading.SO_FAR),
        REQUESTS_FAILED,
    ),
)
"""A broker assigns jobs to two workers, which charge customers once per job."""

STORE = SystemSpec(
    "store",
    ("a", "b", "c"),
    (
        _metric(AtLeast(5, "answers"), Reading.PER_SECOND),
        _metric(AtMost(0, "stale reads"), Reading.SO_FAR),
        REQUESTS_FAILED,
    ),
)
"""Three replicas of a key-value store. A client tries another if it gets no response."""

SHOP = SystemSpec(
    "shop",
    ("web", "prices"),
    (
        _metric(AtLeast(3, "pages"), Reading.PER_SECOND, "web", recovery_seconds=2),
        _metric(AtMost(0, "old prices"), Reading.PER_SECOND, "web", "prices", recovery_seconds=4),
        _metric(AtMost(0, "wrong prices"), Reading.SO_FAR),
        _metric(AtMost(20, "questions to prices"), Reading.PER_SECOND),
        REQUESTS_FAILED,
    ),
)
"""A web server fetches prices from another service, and caches them."""

LOCK = SystemSpec(
    "lock",
    ("locks", "writer 1", "writer 2"),
    (
        _metric(AtMost(2, "seconds without a write"), Reading.NOW, "locks", recovery_seconds=4),
        _metric(AtMost(0, "writes out of turn"), Reading.SO_FAR),
        REQUESTS_FAILED,
    ),
)
"""Two writers take turns writing to a file, and a lock service decides whose turn it is."""

HIDDEN_SYSTEMS = (QUEUE, STORE, SHOP, LOCK)
"""The systems whose bugs are hidden."""
