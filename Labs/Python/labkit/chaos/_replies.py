"""The replies that a caller and a proxy have in common."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class SettingsApplied:
    """The new settings are in use."""


@dataclass(frozen=True, slots=True)
class Answered:
    """The service answered with this text."""

    text: str


@dataclass(frozen=True, slots=True)
class Refused:
    """The service is working, and refused the call."""
