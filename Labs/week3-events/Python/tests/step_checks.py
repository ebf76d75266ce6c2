"""A helper for the tests with which `lab next` checks steps."""


def require_equal(seen: object, expected: object, subject: str) -> None:
    """Ends a test unless the values are equal. `subject` names what was seen; None is no reply."""
    text = "no reply" if seen is None else seen
    assert seen == expected, f"{subject}: expected {expected}, got {text}"
