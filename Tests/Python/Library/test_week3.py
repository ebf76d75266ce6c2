"""What week 3's types do besides being encoded."""

import pytest

from labkit import NodeError, decode, encode
from labkit._schema import Codec
from labkit.events.accounts import EventRecord
from labkit.events.choreography import SagaStep, StepCancelled, StepDone, StepEvent
from labkit.events.dispatch import Parcel
from labkit.events.log import GetOffsets, LogRecord, hash_text
from labkit.events.messages import ServiceMessage
from labkit.events.orders import Order, OrderEvent, OrderPlaced, PlacedOrder


@pytest.mark.parametrize("kind", [OrderEvent, StepEvent, Parcel])
def test_parsing_anything_but_a_record_names_the_function(kind):
    with pytest.raises(NodeError, match=f"{kind.__name__}.from_record takes LogRecord"):
        kind.from_record("placed o1")


def test_hash_text_takes_only_a_string():
    with pytest.raises(NodeError, match="hash_text takes str, but got 7"):
        hash_text(7)


def test_a_number_that_is_too_long_for_int_is_malformed():
    value = f"placed o1: {'9' * 5000} tea for ana, 5 cents"
    assert OrderEvent.from_record(LogRecord(0, "o1", value)) is None


def test_every_step_is_true_and_the_steps_are_ordered():
    assert all(SagaStep)
    assert sorted(reversed(SagaStep)) == list(SagaStep)


def test_events_of_different_classes_differ():
    assert StepDone(SagaStep.ORDER, "o1") != StepCancelled(SagaStep.ORDER, "o1")


def test_events_can_be_persisted():
    events = [
        OrderPlaced(PlacedOrder("o1", "ana", "k1", Order("tea", 2), 600)),
        StepCancelled(SagaStep.PAYMENT, "o1"),
        EventRecord("changed", -3, "", schema=1),
    ]
    assert decode(encode(events)) == events


def test_a_request_without_its_envelope_is_named():
    with pytest.raises(NodeError, match=r"GetOffsets by itself. Put it into Ask\(request, call\)"):
        Codec(ServiceMessage, "context.send").write(GetOffsets(None))
