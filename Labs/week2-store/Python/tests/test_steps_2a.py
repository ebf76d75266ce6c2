"""The tests that `lab next` runs for the steps of 2A."""

from labkit.clocks import CausalOrder, ProcessId

from store.hybrid_clock import HybridClock
from store.lamport_clock import LamportClock
from store.vector_clock import VectorClock


def test_ticks_increase() -> None:
    clock = LamportClock()
    first, second = clock.tick(), clock.tick()
    assert first < second, f"the tick after {first} must be greater, but was {second}"


def vector(*counts: int) -> VectorClock:
    """A clock that has counted this many events of n1, n2 and so on."""
    clock = VectorClock()
    for number, count in enumerate(counts, start=1):
        for _ in range(count):
            clock.tick(ProcessId(f"n{number}"))
    return clock


def test_vectors_compare() -> None:
    for left, right, expected in [
        ([1, 0], [1, 0], CausalOrder.EQUAL),
        ([1, 0], [2, 0], CausalOrder.BEFORE),
        ([1, 0], [1, 1], CausalOrder.BEFORE),
        ([1, 1], [1, 0], CausalOrder.AFTER),
        ([2, 0], [0, 1], CausalOrder.CONCURRENT),
        ([2, 1], [1, 2], CausalOrder.CONCURRENT),
    ]:
        order = vector(*left).compare(vector(*right))
        assert order == expected, f"{left} compared with {right} is {expected!r}, not {order!r}"


def test_hybrid_ticks() -> None:
    clock = HybridClock()
    for wall, expected in [(50, (50, 0)), (50, (50, 1)), (40, (50, 2)), (60, (60, 0))]:
        time = clock.tick(wall)
        seen = (time.physical, time.counter)
        assert seen == expected, f"at wall clock {wall}, expected {expected}, but got {seen}"


def test_hybrid_order() -> None:
    clock = HybridClock()
    times = [clock.tick(wall) for wall in (50, 50, 60)]
    for i, left in enumerate(times):
        for j, right in enumerate(times):
            assert (left < right) == (i < j), f"{left} < {right} is {i < j}, not {left < right}"
