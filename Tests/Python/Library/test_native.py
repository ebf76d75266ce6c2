"""The C code, with random values and damaged data."""

import gc
import hashlib
import random
import subprocess
import sys
from collections import Counter, defaultdict, deque
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum
from typing import NamedTuple

import pytest

from labkit import NodeError, Token, decode, encode, stable_hash
from labkit._codec import encode_compactly
from labkit._schema import Codec
from labkit.store import CausalContext, StoreReply, StoreRequest


@dataclass(frozen=True, slots=True)
class Frozen:
    value: object


@dataclass
class Mutable:
    value: object


class Plain:
    def __init__(self, value):
        self.value = value

    def __eq__(self, other):
        return vars(self) == vars(other)


class Pair(NamedTuple):
    left: object
    right: object


class Color(Enum):
    RED = "red"


def random_atom(choices):
    if choices.random() < 0.5:
        return choices.choice([-1, 1]) * (2 ** choices.randrange(80) + choices.randrange(-1, 2))
    texts = ["", "한\ud800", "x" * choices.randrange(300)]
    return choices.choice([None, True, False, 23, 24, -0.5, b"\0", Color.RED, Token(1, 2), *texts])


def random_value(choices, depth=0):
    if depth > 3 or choices.random() < 0.3:
        return random_atom(choices)
    parts = [random_value(choices, depth + 1) for _ in range(choices.randrange(4))]
    keys = [random_atom(choices) for _ in parts]
    entries = dict(zip(keys, parts, strict=True))
    containers = [parts, tuple(parts), deque(parts), entries, set(keys), frozenset(keys)]
    objects = [Frozen(tuple(parts)), Frozen(parts), Mutable(parts), Plain(entries), Pair(1, parts)]
    return choices.choice([*containers, *objects, defaultdict(list, entries), Counter(keys)])


def random_values(count):
    choices = random.Random(1)
    return [random_value(choices) for _ in range(count)]


def test_the_bytes_and_digests_are_those_of_version_0_4_0():
    digest = hashlib.sha256()
    for value in random_values(5000):
        for data in (encode(value), encode_compactly(value)):
            assert decode(data) == value
            digest.update(data)
        digest.update(b"%d" % stable_hash(value))
    assert digest.hexdigest()[:16] == "b8628b6f9268fda9"


def test_truncated_data_is_refused():
    for value in random_values(100):
        for data in (encode(value), encode_compactly(value)):
            for length in range(len(data)):
                with pytest.raises(NodeError):
                    decode(data[:length])


def test_a_damaged_causal_context_raises_nothing():
    choices = random.Random(2)
    deep, long = b"\0" + b"\xc1" * 100_000, b"\0\xdf\xff\xff\xff\xff"
    refused = 0
    for original in [deep, long, *map(encode_compactly, random_values(3000))]:
        data = bytearray(original)
        data[choices.randrange(1, len(data))] = choices.randrange(256)
        context = CausalContext()
        object.__setattr__(context, "_data", bytes(data))
        refused += context.content() is None
    assert 500 < refused < 2500


@pytest.mark.parametrize("kind", [StoreRequest, StoreReply])
def test_random_wire_data_is_read_or_refused(kind):
    choices = random.Random(3)
    codec = Codec(kind, "test")
    values = []
    for _ in range(20_000):
        rest = choices.choices([0, 0, 1, 2, 255], k=choices.randrange(12))
        with suppress(ValueError):
            values.append(codec.read(bytes([choices.randrange(128), *rest])))
    assert values and all(isinstance(value, kind) for value in values)


def test_a_log_may_be_larger_than_the_cache():
    log = [Frozen(index) for index in range(40_000)]
    assert decode(encode(log)) == log == decode(encode_compactly(log))


def test_a_value_may_be_changed_while_it_is_encoded():
    @dataclass
    class Clearing:
        value: int

        def __getattribute__(self, name):
            log.clear()
            return 1

    log = [Clearing(1), Clearing(2)]
    with pytest.raises(IndexError):
        encode(log)


def test_nothing_leaks_after_success_or_an_error():
    value = Mutable([Plain({"key": [2**70, 1.5]}), {"text"}, Pair(b"bytes", [1000])])
    codec = Codec(dict[str, list[int | None]], "test")

    def blocks_after(rounds):
        for _ in range(rounds):
            for data in (encode(value), encode_compactly(value)):
                decode(data)
                with suppress(NodeError):
                    decode(data[:-3])
            codec.read(codec.write({"key": [1000, None]}))
            with suppress(NodeError):
                encode({"key": [value, print]})
        gc.collect()
        return sys.getallocatedblocks()

    before = blocks_after(200)
    assert blocks_after(2000) - before < 500


def test_a_free_threaded_build_is_refused_before_the_extension_is_loaded():
    script = "import sys; sys.abiflags = 't'; import labkit"
    result = subprocess.run(
        [sys.executable, "-c", script], capture_output=True, text=True, check=False
    )
    assert "ImportError: labkit cannot run on a free-threaded Python" in result.stderr
