"""A comparison whose message is enough for the one line that `lab next` shows."""


def expect(seen: object, expected: object, what: str) -> None:
    """Fails the test unless the values are equal. `what` says which value this is."""
    assert seen == expected, f"{what}: expected {expected!r}, got {seen!r}"
