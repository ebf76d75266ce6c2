"""Tries the machine as a participant. It connects to nothing outside the machine."""

import contextlib
import pwd
import shutil
from collections.abc import Iterator

from . import accounts, hub_api, layout
from .classroom import Classroom
from .errors import SetupError, run
from .options import Options
from .sandbox import Sandbox, visible_folders

ACCOUNT = "lab-trial"
# The gradebook with its codes and settings, and the solutions in a checkout or an installed lab.
SECRETS = ["*/gradebook.sqlite", "*/join-codes.csv", "*/Solutions/week1-raft", "*/lab-instructor"]
# In ~/.cache: the LabKit that another Swift version compiles, and Go's standard library.
COMPILED_LIBRARIES = ["lab/LabKit-*", "go-build"]
# What a browser loads from a participant's server, each with a text that it must contain.
EDITOR_PATHS = {
    "lab": "lab-workplace",
    "lab/extensions/lab-workplace/entry.js": "",
    "lsp/status": "pylsp",
    "api/contents/course": "",
}


def try_machine(classroom: Classroom, options: Options) -> None:
    """Raises unless the sandbox works, hides the instructor's files, and can run lab."""
    with _account(options) as account:
        sandbox = Sandbox(account, classroom, options)
        run(
            *sandbox.command("true"),
            failure="cannot start a participant's sandbox. It needs user namespaces, /dev/net/tun"
            " and nftables, which a container may forbid:",
        )
        _require_hidden_secrets(sandbox)
        _try_lab(sandbox)
        _share_compiled_libraries()


def try_editor(options: Options) -> None:
    """Raises unless the running hub starts a JupyterLab that serves its page and a terminal."""
    print("Trying the editor")
    server = f"{options.local_url}user/{ACCOUNT}/"
    # An interrupted trial leaves its user in the hub.
    hub_api.log_out(ACCOUNT)
    with _account(options):
        try:
            hub_api.start_server(ACCOUNT)
            _use_editor(server)
        finally:
            # This must not hide the trial's own error.
            with contextlib.suppress(SetupError):
                hub_api.log_out(ACCOUNT)


def _use_editor(server: str) -> None:
    try:
        for path, text in EDITOR_PATHS.items():
            if text not in hub_api.request("GET", server + path):
                raise SetupError(f"Its page /{path} lacks {text}.")
        hub_api.request("POST", server + "api/terminals")
    except SetupError as error:
        log = shutil.copyfile(layout.HOMES / ACCOUNT / ".jupyter.log", layout.STATE / "trial.log")
        raise SetupError(f"the editor does not work: see {log}. {error}") from error


@contextlib.contextmanager
def _account(options: Options) -> Iterator[pwd.struct_passwd]:
    account = accounts.ensure(ACCOUNT, options.home_mib)
    try:
        yield account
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


def _try_lab(sandbox: Sandbox) -> None:
    language = "--swift" if sandbox.options.swift else "--python"
    print("Trying lab as a participant")
    run(*sandbox.command(*sandbox.start_course()), failure="cannot start a course folder:")
    run(*sandbox.command("lab", "demo", language), failure="lab demo fails for a participant:")
    go_weeks = [name for name, written_in in sandbox.classroom.weeks.items() if written_in == "go"]
    if go_weeks:
        # Go has no demo. Exit code 1 means that the starter was built and a test failed.
        test = ["sh", "-c", 'cd "course/$1" && { lab test || [ $? = 1 ]; }', "sh", go_weeks[0]]
        run(*sandbox.command(*test), failure="a participant cannot build Go:")


def _share_compiled_libraries() -> None:
    """Keeps what the trial has compiled, which would take each participant up to a minute."""
    own = layout.HOMES / ACCOUNT / ".cache"
    shutil.rmtree(layout.SHARED_CACHE, ignore_errors=True)
    layout.SHARED_CACHE.mkdir()
    for pattern in COMPILED_LIBRARIES:
        for folder in own.glob(pattern):
            shutil.copytree(folder, layout.SHARED_CACHE / folder.relative_to(own))
    run("chmod", "-R", "a+rX", layout.SHARED_CACHE, failure="cannot share the compiled libraries:")
