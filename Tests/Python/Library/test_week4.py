import pytest

from labkit import NodeError
from labkit._schema import Codec
from labkit.chaos.bank import home_of
from labkit.chaos.calls import CallMessage, Pass, ProxyCall, Repeatable
from labkit.chaos.experiments import (
    COUNTER,
    AtLeast,
    Experiment,
    ExperimentProbe,
    Fault,
    FaultKind,
    find_problem,
)
from labkit.chaos.experiments._probe import ExperimentRequest
from labkit.chaos.gateway import Page
from labkit.chaos.proxy import ProxyNode, ProxyStatus
from labkit.testing import Cluster

CLICKS = AtLeast(5, "clicks counted")
CRASH = Fault(FaultKind.CRASH, "counter", 8, 2)


def experiment(fault=CRASH, hypothesis=(CLICKS,)):
    return Experiment("e", "counter", (CLICKS,), (fault,), hypothesis, CLICKS)


def ask_probe(practice):
    cluster = Cluster(lambda *_: ExperimentProbe(practice, list), 1)
    return cluster.ask(ExperimentRequest.PRACTICE, to="n1")


@pytest.mark.parametrize(
    ("sent_ms", "received_ms"), [(1e-13, 0.001), (0, 0), (-1e-13, 0), (0.1 + 0.2, 0.3), (-2, -2)]
)
def test_a_positive_time_left_stays_positive(sent_ms, received_ms):
    codec = Codec(CallMessage, "context.send")
    message = codec.read(codec.write(Pass(ProxyCall("q", [], sent_ms, Repeatable()), 1)))
    assert message.proxy_call.time_left_ms == received_ms


def test_the_probe_replies_with_a_list_or_a_generator():
    assert ask_probe(lambda: [experiment()]) == (experiment(),)
    assert ask_probe(lambda: (experiment() for _ in range(2))) == (experiment(),) * 2


@pytest.mark.parametrize(
    ("result", "message"),
    [
        (None, "practice() must return list[Experiment], but returned None"),
        (experiment(), "practice() must return list[Experiment], but returned Experiment("),
        ([experiment(Fault("crash", "counter", 8, 2))], "faults[0].kind must be FaultKind"),
        ([experiment(Fault(FaultKind.LOSS, "counter", 8, 1.5))], "for_seconds must be int"),
        ([experiment(hypothesis=[AtLeast("clicks", 5)])], "hypothesis[0].value must be int"),
        ([experiment(hypothesis=CLICKS)], "hypothesis must be list[AtLeast | AtMost]"),
    ],
)
def test_the_probe_names_a_wrong_value(result, message):
    with pytest.raises(NodeError) as error:
        ask_probe(lambda: result)
    assert str(error.value).startswith("practice()") and message in str(error.value)


def test_an_experiment_has_at_most_100_parts():
    assert find_problem(experiment(hypothesis=[CLICKS] * 98), [COUNTER]) is None
    assert "101 conditions" in find_problem(experiment(hypothesis=[CLICKS] * 99), [COUNTER])


def test_a_wrong_part_or_account_is_named():
    with pytest.raises(NodeError, match="takes PagePart, but got 'user'"):
        Page()["user"]
    with pytest.raises(NodeError, match="home_of takes AccountId, but got 1"):
        home_of(1)


def test_a_status_may_have_a_fraction_but_no_text():
    def start_with(retries):
        class Proxy(ProxyNode):
            __init__ = start = receive = timer_fired = handle = lambda *_: None

            def status(self):
                return ProxyStatus(retries=retries)

        Cluster(Proxy, 1)

    start_with(0.5)
    with pytest.raises(NodeError, match="retries"):
        start_with("0.5")
