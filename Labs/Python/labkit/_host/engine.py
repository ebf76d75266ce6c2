"""Loads lab's engine, a shared library."""

import ctypes
from collections.abc import Callable
from ctypes import c_char_p, c_int64, c_uint64, c_void_p
from functools import cache

from labkit import _buffers, _libraries, _native


@cache
def library() -> ctypes.PyDLL:
    """The engine that `lab` named, or the one that it put beside this package."""
    # Unlike CDLL, this keeps the interpreter lock, which the callback needs.
    engine = ctypes.PyDLL(_libraries.path_of("libLabKit.so"))
    engine.lab_connect.argtypes = [c_void_p, c_void_p, c_int64, c_void_p]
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
    return bytes(_buffers.result[:length])


def run_experiment(experiment: bytes, bug: int, seed: int) -> bytes:
    """The encoded report of an experiment on stage 4E's practice system."""
    buffer = _address(_buffers.result), _buffers.CAPACITY
    length: int = library().lab_run_experiment(experiment, len(experiment), bug, seed, *buffer)
    return bytes(_buffers.result[: max(0, length)])


def _address(buffer: memoryview) -> int:
    return ctypes.addressof(ctypes.c_char.from_buffer(buffer))


def connect(answer: Callable[[int, int, int, int, bytes], bool]) -> None:
    """Makes the engine call this function from now on."""
    request, result = _address(_buffers.request), _address(_buffers.result)
    library().lab_connect(request, result, _buffers.CAPACITY, _native.set_responder(answer))
