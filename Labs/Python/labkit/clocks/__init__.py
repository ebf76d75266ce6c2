"""Stage 2A: clocks that tell which of two events came first.

An event is a local step of a process, the sending of a message, or the receipt of one. A clock
gives each event of its process a timestamp.
"""

from labkit.clocks._probes import HybridProbe, LamportProbe, VectorProbe
from labkit.clocks._types import (
    MAX_JUMP_MS,
    MAX_SYNCHRONIZED_SKEW_MS,
    SERVER_OFFSETS_MS,
    CausalOrder,
    HybridClockLike,
    HybridTimestamp,
    LamportClockLike,
    ProcessId,
    VectorClockLike,
)

__all__ = [
    "MAX_JUMP_MS",
    "MAX_SYNCHRONIZED_SKEW_MS",
    "SERVER_OFFSETS_MS",
    "CausalOrder",
    "HybridClockLike",
    "HybridProbe",
    "HybridTimestamp",
    "LamportClockLike",
    "LamportProbe",
    "ProcessId",
    "VectorClockLike",
    "VectorProbe",
]
