"""The compact encoding, and digests of dicts."""

import subprocess
import sys
from collections import Counter, defaultdict
from dataclasses import dataclass
from enum import Enum
from marshal import dumps
from typing import Any, NamedTuple
from zlib import crc32

import pytest

from labkit import NodeError, decode, stable_hash
from labkit._codec import encode_compactly


class Color(Enum):
    RED = "red"


class Pair(NamedTuple):
    left: Any
    right: Any


@dataclass
class Box:
    content: Any


VALUES = [
    *(None, True, False, 0, 1, 23, 24, -1, 128, -129, 2**64, -(2**200), -0.0, 1.5),
    *("", "장바구니", "x" * 26, "x" * 27, "x" * 70_000, b"\0", [], (), {}, [1, True, 1.0]),
    *([Box(1), 2], (Box([Box(None)]),), {Pair(1, "a"): Box({2: b""})}, {3, 4}, Color.RED),
    *(defaultdict(list, a=[1]), Counter("aab"), list(range(300))),
]


@pytest.mark.parametrize("value", VALUES, ids=range(len(VALUES)))
def test_a_value_is_encoded_with_and_without_the_cache(value):
    data = encode_compactly(value)
    assert repr(decode(data)) == repr(value)
    assert encode_compactly(value) == data


def test_another_process_finds_the_classes():
    from labkit import Token

    code = f"import labkit; print(labkit.decode({encode_compactly(Token(1, 2))!r}))"
    assert subprocess.check_output([sys.executable, "-B", "-c", code], text=True) == "c1#2\n"


def test_data_cannot_name_a_class_of_the_standard_library():
    def named(name, tag=b"\x06"):
        return b"\0\xe2" + tag + b"\x24" + crc32(name).to_bytes(4, "little")

    assert decode(named(b"collections:Counter")) is Counter
    called = named(b"_io:StringIO", tag=b"\x08")
    element = dumps((5, "io:StringIO"), 2)
    spelled_out = b"\0\xe2\x08\x8bio:StringIO"
    marshaled = b"\0\xe3\x03\0\xc1" + bytes([0xA0 + len(element)]) + element
    for data in [named(b"_io:StringIO"), called, spelled_out, marshaled]:
        with pytest.raises(NodeError):
            decode(data)


def test_a_digest_ignores_the_order_of_a_dict():
    def digests(entries):
        return [stable_hash(each) for each in (entries, Box(entries), [Box(entries)], (1, entries))]

    assert digests({"a": {1: 1, 2: 2}, "b": {}}) == digests({"b": {}, "a": {2: 2, 1: 1}})
    assert set(digests({"a": 1, "b": 2})).isdisjoint(digests({"a": 2, "b": 1}))
