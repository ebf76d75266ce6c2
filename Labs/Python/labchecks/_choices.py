"""The random choices of a run and of its clients."""

from collections.abc import Iterable
from typing import TypeVar

from labkit.project._views import RandomChoices

_T = TypeVar("_T")


class _Stream(RandomChoices):
    def __init__(self, seed: int) -> None:
        self._seed = seed


class Choices(RandomChoices):
    """`_run_seed` is the same for a run and all its clients."""

    __slots__ = ("_run_seed",)

    _run_seed: int

    def shuffled(self, items: Iterable[_T]) -> list[_T]:
        """The items in a random order."""
        rest = list(items)
        return [rest.pop(self.randint(0, len(rest) - 1)) for _ in range(len(rest))]

    def value(self, low: int, high: int) -> int:
        """Like `randint`, but in every other seed a whole run shares only one to three values."""
        any_value = self.randint(low, high)
        shared = _Stream(~self._run_seed)
        count = shared.choice([0, 0, 0, 1, 2, 3])
        pool = [shared.randint(low, high) for _ in range(count)]
        return self.choice(pool) if pool else any_value
