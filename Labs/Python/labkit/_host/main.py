"""The main function of a program that `lab` has built."""

import faulthandler
import gc
import io
import os
import signal
import stat
import sys
from contextlib import suppress

from labkit import _class_names, _sources
from labkit._host import engine, preloading
from labkit._host.nodes import Host
from labkit._host.program import PROJECT, Manifest, ProgramHost


class _Prints(io.TextIOBase):
    def write(self, text: str) -> int:
        data = text.encode(errors="replace")
        engine.library().lab_print(data, len(data))
        return len(text)


def _prepare(manifest: Manifest, host: Host) -> None:
    """Does all that the forked processes can share."""
    _sources.root = manifest.root
    _class_names.requires_importable = PROJECT not in manifest.programs
    preloading.cache_dataclass_methods()
    for name in manifest.libraries:
        # The student's own import reports a missing module, with its line.
        with suppress(ImportError):
            __import__(name)
    if "LAB_FORKS" in os.environ or "LAB_ZYGOTE" in os.environ:
        preloading.load_bytecode(sys.argv[0], [*manifest.modules, *manifest.programs.values()])
        preloading.compile_dataclass_methods(manifest.dataclasses)
    engine.connect(host.answer)
    # Otherwise the collector would touch, and so copy, every page in each forked process.
    gc.freeze()
    gc.set_threshold(20_000)


def _serve(manifest: Manifest) -> None:
    """Hands the process over to the engine, which never returns."""
    engine.library().lab_serve(" ".join(manifest.programs).encode())


def main(manifest: Manifest) -> None:
    """Serves `lab`, or repeats the recorded run that LAB_REPLAY names."""
    if "LAB_REPLAY" in os.environ:
        from labkit._host.debugger import DebuggedHost

        _prepare(manifest, DebuggedHost(manifest, int(sys.argv[1]) if sys.argv[1:] else 0))
        return _serve(manifest)
    # On Ctrl-C, `lab` ends the program. Ending first would look like a crash.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    # `lab` sends SIGABRT to see where a slow handler is.
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGABRT])
    faulthandler.enable(2, all_threads=False)
    _prepare(manifest, ProgramHost(manifest))
    if "LAB_ZYGOTE" in os.environ:
        from labkit._host import zygote

        zygote.serve()
    if "LAB_LINES" in os.environ:
        from labkit._host.lines.host import RecordingHost

        engine.connect(RecordingHost(manifest, *map(int, os.environ["LAB_LINES"].split())).answer)
    # A live cluster reads prints from a pipe, where the engine's buffer would hold them back.
    if stat.S_ISFIFO(os.fstat(1).st_mode):
        sys.stdout = sys.stderr
    else:
        sys.stdout = sys.stderr = _Prints()
    sys.breakpointhook = lambda *_, **__: None
    return _serve(manifest)
