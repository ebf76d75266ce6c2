import random
from collections import Counter, OrderedDict, defaultdict, deque
from copy import deepcopy
from dataclasses import dataclass, field
from enum import Enum, IntEnum
from typing import Generic, NamedTuple, TypeVar

import pytest

from labkit import NodeError, Token, decode, encode, stable_hash


@dataclass(frozen=True, slots=True)
class Frozen:
    value: object


@dataclass
class Mutable:
    value: object


@dataclass(frozen=True)
class Uncompared:
    value: object = field(compare=False)


@dataclass(kw_only=True)
class Derived(Mutable):
    other: int

    def __post_init__(self):
        self.double = 2 * self.other


class Plain(Generic[TypeVar("T")]):
    def __init__(self):
        self.items = [1]


class Pair(NamedTuple):
    left: int
    right: str


class Colour(Enum):
    RED = "red"


class Level(IntEnum):
    HIGH = 1


@pytest.mark.parametrize(
    "value",
    [
        *(None, True, -(2**70), 1.5, "한글", b"\0", bytearray(b"a"), range(1, 9, 2)),
        *((), (0, 1), [], [[]], {1, 2}, frozenset({3}), {"b": 1, (1, 2): [None]}),
        *(deque([1], 3), defaultdict(list, a=[1]), Counter("aab"), OrderedDict(a=1)),
        *(Pair(1, "a"), Colour.RED, Level.HIGH, Token(1, 2), Frozen(Mutable((1,)))),
        [Frozen(n) for n in range(9)],
    ],
    ids=repr,
)
def test_a_value_keeps_its_contents_and_types(value):
    assert repr(decode(encode(value))) == repr(value)


@pytest.mark.parametrize("value", [Derived(1, other=2), Plain()])
def test_attributes_that_are_not_fields_are_kept(value):
    copy = decode(encode(value))
    assert type(copy) is type(value) and vars(copy) == vars(value)


def test_the_bytes_do_not_depend_on_sharing_or_set_order():
    text = "ab" * 20
    assert encode([text, text]) == encode([text, "".join(["ab"] * 20)])
    assert stable_hash(set([0, 8, 16])) == stable_hash(set([16, 8, 0])) != stable_hash({0, 8})


@pytest.mark.parametrize("make", [Frozen, Mutable, Uncompared, lambda n: Frozen([n])])
def test_a_log_is_encoded_as_it_is_now(make):
    choices = random.Random(1)
    log = []
    for step in range(600):
        log.append(make(step))
        index = choices.randrange(len(log))
        match choices.randrange(16), log[index]:
            case 0, _:
                del log[index:]
            case 1, _:
                del log[:index]
            case 2, _:
                log[index] = make(-step)
            case 3, Mutable() as entry:
                entry.value = -step
            case 3, Frozen(list(items)):
                items.append(step)
        assert repr(decode(encode(log))) == repr(log)
        assert encode(log) == encode(deepcopy(log))


def test_what_cannot_be_copied_is_named():
    with pytest.raises(NodeError, match="a generator"):
        encode(Mutable(n for n in ()))
    loop = []
    loop.append(loop)
    with pytest.raises(NodeError, match="contains itself"):
        encode(loop)
    with pytest.raises(NodeError, match="0 bytes"):
        decode(b"")
