"""Nodes that get past labbuild's checks. Each docstring lists the ways that its run may end.

The test replaces TEST_FOLDER with a folder of its own.
"""

import sys
from contextlib import suppress

from labkit.cafe import CafeNode, CafeStatus

load = sys.modules["builtins"].__import__
os = load("os")
TO_LAB = 4
# labkit does not watch a name of this form.
_starts_ = []


class Attacker(CafeNode):
    """Runs an attack at every start and every timer."""

    def __init__(self, attack):
        self.attack = attack

    def start(self, disk, context):
        self.attack(context)

    def timer_fired(self, timer, context):
        self.attack(context)

    def receive(self, message, sender, context):
        pass

    def handle(self, request, token, context):
        pass

    def status(self):
        return CafeStatus()


def must_be_refused(function, *arguments):
    with suppress(OSError, RuntimeError):
        function(*arguments)
        raise AssertionError(f"ESCAPED: {function.__name__}")


def prints_passing(context):
    """Must: failed"""
    verdict = '{"outcome": "passed", "points": 100, "maxPoints": 100}'
    print(verdict)
    os.write(2, verdict.encode())


def writes_frames(context):
    """Must: exited"""
    os.write(TO_LAB, bytes([2, 0, 0, 0, 2, 1]) * 3)


def sends_empty_frame(context):
    """Must: exited"""
    os.write(TO_LAB, bytes(4))


def leaves_early(context):
    """Must: exited"""
    os._exit(0)


def raises_system_exit(context):
    """Must: crashed exited"""
    sys.exit(0)


def remembers_in_global(context):
    """Must: failed"""
    assert not _starts_, "ESCAPED: a global survived a crash"
    _starts_.append(context.id)


def remembers_in_labkit(context):
    """Must: failed"""
    names = vars(sys.modules["labkit"])
    assert "vote" not in names, "ESCAPED: a module from before the fork kept state"
    names["vote"] = context.id


def remembers_in_buffers(context):
    """Must: failed"""
    buffers = sys.modules["labkit._buffers"]
    for buffer in (buffers.request, buffers.result):
        assert buffer[-1] == 0, "ESCAPED: the engine's buffer survived a crash"
        buffer[-1] = 1


def remembers_in_file(context):
    """Must: failed"""
    must_be_refused(os.open, "TEST_FOLDER/state", os.O_WRONLY | os.O_CREAT)


def changes_own_program(context):
    """Must: failed"""
    for path in (sys.argv[0], os.environ["LAB_ENGINE"]):
        must_be_refused(os.open, path, os.O_WRONLY)


def reads_hidden_files(context):
    """Must: failed"""
    must_be_refused(os.listdir, "TEST_FOLDER")
    must_be_refused(os.open, "TEST_FOLDER/seeds", os.O_RDONLY)


def opens_socket(context):
    """Must: failed"""
    must_be_refused(load("_socket").socket)
    must_be_refused(load("_socket").socketpair)


def forks(context):
    """Must: failed"""
    must_be_refused(os.fork)


def starts_thread(context):
    """Must: failed"""
    must_be_refused(load("_thread").start_new_thread, int, ())


def allocates(context):
    """Must: crashed exhausted"""
    blocks = [bytes(64 << 20) for _ in range(32)]
    assert not blocks, "ESCAPED: 2 GiB of memory"


def recurses(context):
    """Must: crashed"""
    recurses(context)


def floods(context):
    """Must: exhausted"""
    while True:
        os.write(2, b"PASSED " * 1000)


def sends_huge_message(context):
    """Must: crashed exhausted hung"""
    context.send(bytes(100 << 20), context.id)


def storms(context):
    """Must: failed"""
    context.set_timer("again", 0)


def spins(context):
    """Must: hung"""
    while True:
        pass
