"""Starts the lab that `lab package --wheel` has put into this package."""

import os
import signal
import sys


def main() -> None:
    program = os.path.join(os.path.dirname(__file__), "lab", "bin", "lab")
    # Python ignores these signals, and lab would inherit that.
    for number in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(number, signal.SIG_DFL)
    os.environ["LAB_FALLBACK_PYTHON"] = sys.executable
    try:
        os.execv(program, [program, *sys.argv[1:]])
    except OSError as error:
        print(f"lab: cannot start {program}: {error.strerror}", file=sys.stderr)
        sys.exit(os.EX_SOFTWARE)
