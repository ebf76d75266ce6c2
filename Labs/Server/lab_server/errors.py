"""Failures that the administrator can fix."""

import subprocess


class SetupError(Exception):
    """Its message says what is wrong and what to do."""


def run(*command: object, failure: str) -> str:
    """Returns a command's output. If the command fails, raises `failure` with that output."""
    result = subprocess.run(
        [str(word) for word in command],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="replace",
        # A participant's process must not get root's terminal.
        start_new_session=True,
    )
    if result.returncode != 0:
        raise SetupError("\n".join([failure, *result.stdout.splitlines()[-20:]]))
    return result.stdout
