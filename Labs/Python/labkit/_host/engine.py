"""Loads lab's engine, a shared library."""

import ctypes
import mmap
import os
from collections.abc import Callable
from ctypes import c_char_p, c_int64, c_uint64, c_void_p
from functools import cache

from labkit import _buffers

Callback = ctypes.PYFUNCTYPE(c_int64)


@cache
def library() -> ctypes.PyDLL:
    """The engine that `lab` named, or the one that it put beside this package."""
    beside = os.path.normpath(os.path.join(__file__, "../../../../engine/libLabKit.so"))
    path = os.environ.get("LAB_ENGINE", beside)
    if not os.path.exists(path):
        raise FileNotFoundError(f"{path} is missing. Run `lab test` once to restore it.")
    # Unlike CDLL, this keeps the interpreter lock, which every callback would have to take again.
    engine = ctypes.PyDLL(path)
    engine.lab_connect.argtypes = [c_void_p, c_void_p, c_int64, Callback]
    engine.lab_serve.argtypes = [c_char_p]
    engine.lab_print.argtypes = [c_char_p, c_int64]
    engine.lab_open_world.argtypes = [c_uint64, c_int64, c_int64, c_char_p]
    engine.lab_open_world.restype = c_void_p
    engine.lab_advance_world.argtypes = [c_void_p, c_char_p, c_int64, c_int64]
    engine.lab_advance_world.restype = c_int64
    engine.lab_close_world.argtypes = [c_void_p]
    engine.lab_read_node.argtypes = [c_int64, c_void_p, c_int64]
    engine.lab_read_node.restype = c_int64
    engine.lab_run_experiment.argtypes = [c_char_p, c_int64, c_int64, c_uint64, c_void_p, c_int64]
    engine.lab_run_experiment.restype = c_int64
    return engine


def read_node(number: int) -> bytes:
    """During a project's check: a node's uptime and disk, as the engine encodes them."""
    # The check's own result is written only afterwards.
    length: int = library().lab_read_node(number, _address(_buffers.result), _buffers.CAPACITY)
    return _buffers.result[:length]


def run_experiment(experiment: bytes, bug: int, seed: int) -> bytes:
    """The encoded report of an experiment on stage 4E's practice system."""
    buffer = _address(_buffers.result), _buffers.CAPACITY
    length: int = library().lab_run_experiment(experiment, len(experiment), bug, seed, *buffer)
    return _buffers.result[: max(0, length)]


def _address(buffer: mmap.mmap) -> int:
    return ctypes.addressof(ctypes.c_char.from_buffer(buffer))


# ctypes frees a callback that Python no longer refers to.
_connected: list[object] = []


def connect(answer: Callable[[], int]) -> None:
    """Makes the engine call this function from now on."""
    _connected[:] = [Callback(answer)]
    request, result = _address(_buffers.request), _address(_buffers.result)
    library().lab_connect(request, result, _buffers.CAPACITY, _connected[0])
