"""Prints the memory of a server whose participants are idle, and the cost of an edit and a test.

`measure` runs it inside its machine.
"""

import contextlib
import pwd
import statistics
import subprocess
import time
from pathlib import Path

from lab_server import homes, layout
from lab_server.classroom import Classroom
from lab_server.options import Options
from lab_server.sandbox import Sandbox

RUNS = 5
# Each language's file with the elections.
FILES = {"python": "src/raft/node.py", "swift": "Sources/Raft/Raft.swift"}
# Two votes win an election.
BUG = "s/>= \\(self.\\)\\?majority/>= 2/"
COMMENTS = {"python": "#", "swift": "//"}


def memory(*selection: str) -> float:
    """The proportional set size in MB of the processes that pgrep selects."""
    kilobytes = 0
    for pid in subprocess.run(["pgrep", *selection], capture_output=True, text=True).stdout.split():
        with contextlib.suppress(OSError, IndexError):
            text = Path(f"/proc/{pid}/smaps_rollup").read_text()
            kilobytes += int(text.split("\nPss:")[1].split()[0])
    return kilobytes * 1024 / 1e6


def in_week(sandbox: Sandbox, line: str) -> list[str]:
    return sandbox.command("bash", "-ec", f"cd course/week1; {line}")


def edit_and_test(sandbox: Sandbox, language: str, status: int) -> tuple[float, float, float]:
    """Returns the seconds, the processor seconds, and the participant's peak memory."""
    edit = f"echo '{COMMENTS[language]} {time.time()}' >>{FILES[language]}"
    test = "TIMEFORMAT='%R %U %S'; time lab test 1A >/dev/null 2>&1"
    process = subprocess.Popen(
        in_week(sandbox, f"{edit}; set +e; {test}"), stderr=subprocess.PIPE, text=True
    )
    peak = 0.0
    while process.poll() is None:
        peak = max(peak, memory("--uid", sandbox.account.pw_name))
        time.sleep(0.1)
    errors = process.communicate()[1]
    assert process.returncode == status, (process.returncode, errors)
    real, user, system = map(float, errors.split()[-3:])
    return real, user + system, peak


def measure_language(sandbox: Sandbox, language: str) -> None:
    start = f"cd ..; rm -r week1; lab start week1 --{language}"
    solve = f"cp -R /usr/local/share/solved/{language}/1A/. week1"
    subprocess.run(in_week(sandbox, f"{start}; {solve}"), check=True, stdout=subprocess.DEVNULL)
    real, processor, peak = edit_and_test(sandbox, language, 0)
    print(f"{language}, first run: {real:.1f} s, {processor:.1f} processor s, {peak:.0f} MB")
    for name, status in (("passing", 0), ("failing", 1)):
        if status:
            bug = f"sed -i '{BUG}' {FILES[language]}"
            subprocess.run(in_week(sandbox, bug), check=True)
        runs = [edit_and_test(sandbox, language, status) for _ in range(RUNS)]
        real, processor = (statistics.median(run[index] for run in runs) for index in (0, 1))
        peak = max(run[2] for run in runs)
        print(f"{language}, {name}: {real:.1f} s, {processor:.1f} processor s, {peak:.0f} MB")


def main() -> None:
    classroom = Classroom.read(layout.CLASS_FILE)
    names = list(classroom.participants)
    hub = memory("--uid", "root", "--full", "bin/jupyterhub |configurable-http-proxy")
    print(f"hub and proxy: {hub:.0f} MB")
    print(f"lab serve: {memory('--full', 'lab serve'):.0f} MB")
    print(f"idle, no browser: {memory('--uid', ','.join(names)) / len(names):.0f} MB")
    for name, language in zip(names, FILES, strict=False):
        # Each command in the machine has its own mounts, so it does not see those of setup.
        homes.mount(name)
        measure_language(Sandbox(pwd.getpwnam(name), classroom, Options.read()), language)


if __name__ == "__main__":
    main()
