"""Checks of stage 4A's steps. `lab next` also uses tests from `test_breaker.py`."""

from call_cluster import FRONT, CallCluster
from expectations import expect

from labkit.chaos.breaker import BreakerSettings, SettingsApplied, UseSettings

from chaos.caller import Caller


def test_4a_settings_are_accepted() -> None:
    cluster = CallCluster(Caller, 1, seed=1, program="breaker")
    reply = cluster.ask(UseSettings(BreakerSettings()), to=FRONT, within_ms=1)
    expect(reply, SettingsApplied(), "reply to the settings")
