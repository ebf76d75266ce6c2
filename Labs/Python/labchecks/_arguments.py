"""Checks an author's arguments where they are passed, so that the error names that line."""

import math
import re
from typing import Any


def whole(name: str, value: Any, low: int, high: int) -> int:
    if type(value) is not int or not low <= value <= high:
        raise ValueError(f"{name} must be a whole number from {low} to {high}, not {value!r}")
    return value


def outage(milliseconds: Any) -> int | None:
    """In whole seconds."""
    if milliseconds is None:
        return None
    return math.ceil(whole("outage_ms", milliseconds, 0, 600_000) / 1000)


def matching(name: str, value: Any, pattern: str, form: str) -> str:
    if not isinstance(value, str) or not re.fullmatch(pattern, value):
        raise ValueError(f"{name} must be {form}, not {value!r}")
    return value


def title(value: Any) -> str:
    return matching("a title", value, r"[^\0-\x1f]{1,100}", "one line of up to 100 characters")


def name(value: Any) -> str:
    form = "up to 30 letters, digits and hyphens"
    return matching("a name", value, "[A-Za-z][A-Za-z0-9_-]{0,29}", form)
