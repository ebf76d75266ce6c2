from collections.abc import Callable
from typing import Any

hooks: dict[str, Callable[..., object]]
"""The functions that the C code calls in rare cases. `_codec` and `_buffers` set them."""
request: memoryview
result: memoryview

def encode(value: object, /) -> bytes: ...
def encode_compactly(value: object, /) -> bytes:
    """Like `encode`, but about as small as Swift's encoding."""

def decode(data: bytes, /) -> Any: ...
def is_immutable(value: object, /) -> bool:
    """Whether neither the value nor anything in it can change."""

def hash_bytes(data: bytes, /) -> int: ...
def finalize(value: int, /) -> int:
    """SplitMix64's output function."""

def make_format(kind: int, parts: list[object] = ..., /, *arguments: object) -> object:
    """`_wire.Kind` lists each kind's parts and arguments."""

def write_wire(format: object, value: object, /) -> bytes: ...
def read_wire(format: object, data: bytes, offset: int, /) -> tuple[Any, int]:
    """The value and the offset after it. Raises `IndexError` if the data ends early."""

def set_responder(answer: Callable[[int, int, int, int, bytes], bool], /) -> int:
    """Returns the address of the engine's callback, which calls `answer` from now on."""

def write_result(data: bytes, /) -> None: ...
def write_effect(tag: int, name: str, body: bytes, first: int, second: int, /) -> None: ...
def write_claims(status: object, fields: object, /, *log: int) -> None:
    """`log` is empty, or the snapshot's index, the last index, and that entry's term and digest."""

def next_random() -> int: ...
def uptime_ms() -> float: ...
def wall_ms() -> float: ...
