from dataclasses import dataclass

import pytest

from labkit._context import _kind_of
from labkit._host.description import describe, describe_node
from labkit._wire import Reader
from labkit.raft import Replica, Role


def parse(reader):
    """A text, or a group as its opening, its parts and its closing."""
    shape, body = reader.byte(), reader.raw()
    if shape == 0:
        return body.decode()
    inner = Reader(body)
    opening, closing, parts = inner.text(), inner.text(), []
    while not inner.at_end:
        parts.append(parse(inner))
    return [opening, *parts, closing]


@dataclass
class Entry:
    term: object


@pytest.mark.parametrize(
    ("value", "shown"),
    [
        ([1, "1", True, None], ["[", "1", "'1'", "True", "None", "]"]),
        ({"n3", "n1"}, ["{", "'n1'", "'n3'", "}"]),
        ((set(),), ["(", "set()", ",)"]),
        ([], ["[", "]"]),
        (Entry(Role.LEADER), ["Entry(", "term", "Role.LEADER", ")"]),
    ],
)
def test_values_are_in_python_notation(value, shown):
    assert parse(Reader(describe(value))) == shown


def test_a_wrapped_node_keeps_its_own_field_names():
    fields = parse(Reader(describe_node(Replica(Entry(1)))))[1:-1:2]
    assert fields == ["term", "ledger"]


@dataclass
class Envelope:
    payload: object


@pytest.mark.parametrize(
    ("message", "label"),
    [
        ({"type": "vote"}, "vote"),
        ({"operation": "request_vote"}, "request_vote"),
        ({"operation": "7f3a"}, "dict"),
        ({"body": {"kind": Role.LEADER}}, "LEADER"),
        (("vote", 1), "vote"),
        (Envelope(1), "Envelope"),
        (Envelope(Entry(1)), "Entry"),
        (Entry(Envelope(1)), "Entry"),
    ],
)
def test_a_message_is_labelled_by_its_type_kind_or_payload(message, label):
    assert _kind_of(message) == label
