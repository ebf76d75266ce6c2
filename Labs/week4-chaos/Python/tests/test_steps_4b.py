"""Checks of stage 4B's steps. `lab next` also uses tests from `test_proxy.py`."""

from call_cluster import FRONT, USERS, CallCluster
from expectations import expect
from test_proxy import ProxyCluster

from labkit.chaos.calls import NotRepeatable, ProxyCall, ServiceOutcome, WithKey
from labkit.chaos.proxy import (
    Answered,
    GivenUp,
    ProxySettings,
    Refused,
    SettingsApplied,
    UseSettings,
)

from chaos.proxy import Proxy


def test_4b_settings_are_accepted() -> None:
    cluster = CallCluster(Proxy, 2, seed=1, program="proxy")
    reply = cluster.ask(UseSettings(ProxySettings()), to=FRONT, within_ms=1)
    expect(reply, SettingsApplied(), "reply to the settings")


def test_4b_a_call_reaches_its_service() -> None:
    cluster = ProxyCluster()
    cluster.arrange("q1", ServiceOutcome.SILENCE)
    cluster.request(ProxyCall("q1", [USERS], 5000, WithKey("k")), to=FRONT)
    cluster.advance(ms=20)
    calls = cluster.forwarded()
    expect([call.question for call in calls], ["q1"], "questions forwarded to the service")
    expect(len(calls[0].route), 0, "nodes left in the route at the service")
    expect(calls[0].repetition, WithKey("k"), "repetition at the service")


def test_4b_the_client_gets_the_result() -> None:
    cluster = ProxyCluster()
    expect(cluster.call("q1"), Answered("q1 of n1"), "reply after an answer")
    cluster.arrange("q2", ServiceOutcome.REFUSAL)
    expect(cluster.call("q2"), Refused(), "reply after a refusal")
    cluster.arrange("q3", ServiceOutcome.FAILURE)
    expect(cluster.call("q3", NotRepeatable()), GivenUp(), "reply after a failure")


def test_4b_a_timeout_releases_the_permit() -> None:
    cluster = ProxyCluster(ProxySettings(permits=1))
    cluster.arrange("q1", ServiceOutcome.SILENCE)
    cluster.request(ProxyCall("q1", [USERS], 5000, NotRepeatable()), to=FRONT)
    cluster.advance(ms=1)
    reply = cluster.call("q2", time_left_ms=1000)
    expect(reply, Answered("q2 of n1"), "call queued behind a lost attempt")
