"""Tries the machine as a participant, before any participant gets in."""

import shutil

from . import accounts, layout
from .classroom import Classroom
from .errors import SetupError, run
from .options import Options
from .sandbox import Sandbox, visible_folders

ACCOUNT = "lab-trial"
# The gradebook with its codes and settings, and the solutions in a checkout or an installed lab.
SECRETS = ["*/gradebook.sqlite", "*/join-codes.csv", "*/Solutions/CatchUp", "*/lab-instructor"]


def try_machine(classroom: Classroom, options: Options) -> None:
    """Raises unless the sandbox works, hides the instructor's files, and can run lab."""
    sandbox = Sandbox(accounts.ensure(ACCOUNT), classroom, options)
    try:
        run(
            *sandbox.command("true"),
            failure="cannot start a participant's sandbox. It needs unprivileged user namespaces"
            " and /dev/net/tun, which a container may lack. Use a virtual machine:",
        )
        _require_hidden_secrets(sandbox)
        _run_demo(sandbox)
    finally:
        accounts.remove(ACCOUNT)
        shutil.rmtree(layout.HOMES / ACCOUNT)


def _require_hidden_secrets(sandbox: Sandbox) -> None:
    patterns = [word for pattern in SECRETS for word in ("-o", "-path", pattern)][1:]
    search = ["find", *visible_folders(sandbox.options), "!", "-readable", "-prune", "-o"]
    search += ["(", *patterns, ")", "-print", "-prune"]
    # find fails at a folder that can be listed but not entered.
    tolerant = ["sh", "-c", '"$@" 2>/dev/null; true', "sh", *search]
    found = run(*sandbox.command(*tolerant), failure="cannot search for the solutions:")
    paths = [line for line in found.splitlines() if line.startswith("/")]
    if paths:
        raise SetupError(
            "participants could read the solutions or the gradebook. Move their folder to your"
            " home, or close it with chmod 700:\n" + "\n".join(paths)
        )


def _run_demo(sandbox: Sandbox) -> None:
    """Also keeps the LabKit that another Swift version compiles, which takes a minute per user."""
    language = "--swift" if sandbox.options.swift else "--python"
    print("Trying lab as a participant")
    run(*sandbox.command(*sandbox.start_course()), failure="cannot start a course folder:")
    run(*sandbox.command("lab", "demo", language), failure="lab demo fails for a participant:")
    compiled = list((layout.HOMES / ACCOUNT).glob(".cache/lab/LabKit-*"))
    shutil.rmtree(layout.LABKIT_CACHE, ignore_errors=True)
    layout.LABKIT_CACHE.mkdir()
    for folder in compiled:
        shutil.copytree(folder, layout.LABKIT_CACHE / folder.name)
    run("chmod", "-R", "a+rX", layout.LABKIT_CACHE, failure="cannot share LabKit:")
