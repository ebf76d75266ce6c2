"""The memory through which the engine calls a node. `lab read languages` has its layout."""

import sys
from struct import Struct
from typing import NoReturn

from labkit import _errors, _native, _sources

request = _native.request
result = _native.result
CAPACITY = len(result)

SEND, SET_TIMER, CANCEL_TIMER, PERSIST, REPLY, OUTPUT, SOURCE = range(1, 8)
# Whether there is an entry, its term, and its digest.
pack_mark = Struct("2qQ").pack

_MAX_CALLERS = 24


def _write_sources() -> None:
    for line in _sources.callers(sys._getframe())[:_MAX_CALLERS]:
        _native.write_effect(SOURCE, line.path, b"", line.number, 0)


def _refuse_effects() -> NoReturn:
    raise _errors.too_many_effects(CAPACITY >> 20)


_native.hooks.update(write_sources=_write_sources, refuse_effects=_refuse_effects)
