"""The hash function that a placement must use."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache

from labkit import _errors, _wire
from labkit._schema import UInt64

_combine = _wire.combine.__wrapped__


# The tests look up the same thousands of keys after every membership change.
@lru_cache(maxsize=1 << 15)
def _hash(text: str, seed: int) -> int:
    return _combine(_wire.hash_text(text), seed)


@dataclass(frozen=True, slots=True)
class PlacementHash:
    """FNV-1a with a finalizer. It gives the same result in every process, and in Swift."""

    seed: UInt64 = 0
    """Each seed gives a different function."""
    bits: int = 64
    """The width of a hash, from 1 to 64. With few bits, many texts have the same hash."""

    def __post_init__(self) -> None:
        if not (isinstance(self.seed, int) and isinstance(self.bits, int) and 1 <= self.bits <= 64):
            raise _errors.wrong_argument("PlacementHash", "(int, 1..64)", (self.seed, self.bits))

    def __call__(self, text: str) -> int:
        """The hash of a text, from 0 to 2**bits - 1."""
        if not isinstance(text, str):
            raise _errors.wrong_argument("PlacementHash", "str", text)
        return _hash(text, self.seed) >> (64 - self.bits)
