import random
import tracemalloc
from collections import Counter, OrderedDict, defaultdict, deque
from copy import deepcopy
from dataclasses import dataclass, field
from decimal import Decimal
from enum import Enum, IntEnum
from functools import reduce
from marshal import dumps
from typing import Generic, NamedTuple, TypeVar
from uuid import UUID

import pytest

from labkit import NodeError, Token, decode, encode, stable_hash
from labkit._codec import encode_compactly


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


def test_a_frozen_entry_with_a_mutable_attribute_is_encoded_as_it_is_now():
    @dataclass(frozen=True)
    class Tally:
        tries: int = field(init=False, default=0)

    @dataclass(frozen=True)
    class Clock(dict):
        pass

    log = [Tally(), Clock()]
    object.__setattr__(log[0], "votes", [])
    encode(log)
    log[0].votes.append("n1")
    log[1]["n1"] = 1
    tally, clock = decode(encode(log))
    assert (tally.votes, dict(clock)) == (["n1"], {"n1": 1})


def test_type_arguments_do_not_change_the_bytes():
    assert encode_compactly(Plain[int]()) == encode_compactly(Plain())


class RefusalError(Exception):
    pass


class Attributes(dict):
    def __init__(self):
        self.__dict__ = self


@pytest.mark.parametrize(
    ("value", "reason"),
    [
        (Mutable(n for n in ()), "a generator. Use int, float"),
        (Decimal(1), "a Decimal. Use int, float"),
        (random.Random(1), "a Random, because it inherits from Random"),
        (RefusalError(), "a RefusalError, because it inherits from Exception"),
        (defaultdict(lambda: 0), "default_factory is not a class"),
        (defaultdict(set[str]), "default_factory is not a class"),
        (Attributes(), "this Attributes, because it contains itself"),
        (reduce(lambda inner, _: Frozen(inner), range(1001), None), "over 1,000 levels"),
        (UUID(int=1), "any class of the module uuid"),
    ],
    ids=range(9),
)
def test_a_refusal_gives_the_reason(value, reason):
    with pytest.raises(NodeError, match=reason):
        encode_compactly(value)


@pytest.mark.parametrize("wrap", [lambda node: node, lambda node: {node}, lambda n: deque([n])])
def test_a_cycle_is_refused_before_it_is_written_twice(wrap):
    node = Plain()
    node.items = Counter(range(10_000))
    node.parent = wrap(node)
    tracemalloc.start()
    with pytest.raises(NodeError, match="this Plain, because it contains itself"):
        encode(node)
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert peak < 2_000_000
    assert decode(encode([node.items] * 2)) == [node.items] * 2


@pytest.mark.parametrize(
    "data",
    [
        b"",
        dumps((5, "builtins:bytearray", 2**40), 2),
        dumps((5, "test_codec:Plain"), 2),
        dumps((5, "builtins:frozenset", [(0, None, [])]), 2),
    ],
    ids=["empty", "huge", "constructor", "unhashable"],
)
def test_data_that_no_value_encodes_to_is_refused(data):
    with pytest.raises(NodeError, match=f"these {len(data)} bytes"):
        decode(data)
