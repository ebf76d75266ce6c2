"""Compares the processor time and memory of two installations of lab, by running them in turn.

Usage: python3 Tests/Benchmarks/compare.py OLD_LAB NEW_LAB [PART]...
The parts are python, swift, edit, grading-week0 and grading-week1, or a stage in Python, as 1C.
It needs `perf`, which also counts the processes in sandboxes.
"""

import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from statistics import median
from typing import NamedTuple

SOLUTIONS = Path(__file__).resolve().parents[2] / "Solutions"
STAGES = {
    "week0": "week0",
    "1A": "week1",
    "1C": "week1",
    "2C": "week2",
    "3B": "week3",
    "4B": "week4",
}


class Cost(NamedTuple):
    seconds: float
    megabytes: float


class Installation(NamedTuple):
    lab: str
    folder: Path

    def run(self, *arguments: str) -> Cost:
        """Memory is the peak proportional set size of all processes, sampled every 0.1 s."""
        counts = self.folder / "counts.csv"
        perf = ["perf", "stat", "-x,", "-e", "task-clock", "-o", str(counts)]
        with tempfile.TemporaryFile("w+") as log:
            command = [*perf, self.lab, *arguments]
            process = subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log)
            peak = 0
            while process.poll() is None:
                # Reading a process's memory map delays its forks, of which grading has many.
                if arguments[0] == "test":
                    peak = max(peak, sum(map(kilobytes, descendants(process.pid))))
                time.sleep(0.1)
            log.seek(0)
            if process.returncode != 0:
                sys.exit(f"{command} failed:\n{log.read()}")
        milliseconds = counts.read_text().splitlines()[-1].split(",")[0]
        return Cost(float(milliseconds) / 1000, peak * 1024 / 1e6)


def descendants(process: int) -> list[int]:
    children: list[int] = []
    with suppress(OSError):
        for file in Path(f"/proc/{process}/task").glob("*/children"):
            children += map(int, file.read_text().split())
    return children + [each for child in children for each in descendants(child)]


def kilobytes(process: int) -> int:
    with suppress(OSError, IndexError):
        return int(Path(f"/proc/{process}/smaps_rollup").read_text().split("Pss:")[1].split()[0])
    return 0


def copy_solution(week: str, language: str, target: Path) -> None:
    pattern = f"Python/{week}-*/src" if language == "python" else f"{week}-*/Sources"
    source = next(SOLUTIONS.glob(pattern))
    shutil.copytree(source, target / source.name, dirs_exist_ok=True)


def alternate(
    labs: list[Installation], rounds: int, run: Callable[[Installation], Cost]
) -> list[Cost]:
    """The median cost of each installation."""
    costs = [[run(lab) for lab in labs] for _ in range(rounds)]
    return [Cost(*map(median, zip(*own, strict=True))) for own in zip(*costs, strict=True)]


def show(name: str, old: Cost, new: Cost) -> None:
    parts = [
        f"{before:7.2f} -> {after:7.2f} {unit} ({after / before:.2f})"
        for before, after, unit in zip(old, new, ["s", "MB"], strict=True)
        if before
    ]
    print(f"{name:22}", *parts, flush=True)


def compare_stage(labs: list[Installation], language: str, stage: str) -> None:
    """The builds are cached, and in Swift optimised. `--quick` is compared with a full run."""
    week = STAGES[stage]
    for lab in labs:
        lab.run("start", week, f"--{language}")
        copy_solution(week, language, lab.folder / week)
        lab.run("test", stage, "--seeds", "2")
        if language == "swift":
            lab.run("test", "1A.elect", "--for", "1s")
    rounds = 3 if week in ("week0", "week1") else 1
    old, new = alternate(labs, rounds, lambda lab: lab.run("test", stage, "--seed", "1"))
    show(f"{language} {stage}", old, new)
    if language == "python":
        quick = alternate(labs[1:], 3, lambda lab: lab.run("test", stage, "--seed", "1", "--quick"))
        show(f"{language} {stage} --quick", old, quick[0])


def compare_edit(labs: list[Installation]) -> None:
    """A new statement in a Swift function, and then a step that a visible test checks."""

    def edit(lab: Installation) -> Cost:
        file = lab.folder / "week3/Sources/Events/OrderService.swift"
        call = "notImplemented()"
        file.write_text(file.read_text().replace(call, f"_ = {time.time_ns()}; {call}", 1))
        return lab.run("next", "3C")

    for lab in labs:
        lab.run("start", "week3", "--swift")
        lab.run("next", "3C")
    show("swift edit, next 3C", *alternate(labs, 5, edit))


def compare_grading(labs: list[Installation], week: str) -> None:
    def grade(lab: Installation) -> Cost:
        gradebook = f"{time.time_ns()}.sqlite"
        cost = lab.run("grade", "submissions", "--week", week, "--gradebook", gradebook)
        # A submission that fails would be cheaper, so its points are shown.
        table = [lab.lab, "gradebook", "--week", week, "--gradebook", gradebook]
        subprocess.run(table, cwd=lab.folder, check=True)
        return cost

    for lab in labs:
        copy_solution(week, "python", lab.folder / "submissions/ana")
    show(f"grading {week}", *alternate(labs, 3 if week == "week0" else 1, grade))


def main(old: str, new: str, *parts: str) -> None:
    for part in parts or ("python", "swift", "edit", "grading-week0", "grading-week1"):
        with tempfile.TemporaryDirectory() as first, tempfile.TemporaryDirectory() as second:
            labs = [
                Installation(str(Path(lab).absolute()), Path(folder))
                for lab, folder in ((old, first), (new, second))
            ]
            if part.startswith("grading-"):
                compare_grading(labs, part.removeprefix("grading-"))
            elif part == "edit":
                compare_edit(labs)
            elif part in STAGES:
                compare_stage(labs, "python", part)
            else:
                for stage in STAGES if part == "python" else ["1A"]:
                    compare_stage(labs, part, stage)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
