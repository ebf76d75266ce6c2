"""Runs lab serve as a systemd service, as the owner of the class's folder."""

import pwd
import shlex
import shutil
import socket
import subprocess
import time
from pathlib import Path

from . import layout, network, service
from .classroom import Classroom
from .errors import SetupError, run
from .options import Options

UNIT = Path("/etc/systemd/system/lab-board.service")
DEFAULT_PORT = 8700


def local_port(classroom: Classroom) -> int:
    """The port of lab serve on this machine."""
    is_local = any(host.is_loopback for host, _ in network.endpoints(classroom.join_url))
    is_direct = is_local and classroom.join_url.startswith("http:")
    return classroom.join_address[1] if is_direct else DEFAULT_PORT


def answers(address: tuple[str, int]) -> bool:
    try:
        socket.create_connection(address, timeout=5).close()
    except OSError:
        return False
    return True


def unit_text(source: Path, classroom: Classroom, options: Options) -> str:
    """Changes nothing, and raises if the service could not run."""
    owner = _owner(Path(options.serve))
    if not layout.has_systemd():
        raise SetupError("--serve needs systemd. Run lab serve yourself, for example in tmux.")
    folders = [f"{owner.pw_dir}/.local/bin", options.swift, "/usr/local/bin", "/usr/bin"]
    path = ":".join(filter(None, folders))
    name, *arguments = shlex.split(options.serve_command)
    program = shutil.which(name, path=path)
    if not (program and Path(program).is_absolute()):
        raise SetupError(
            f"cannot find {name} in {path}. Give its full path: --serve-command '/PATH/lab serve'"
        )
    port = local_port(classroom)
    if _state() != "running" and answers(("127.0.0.1", port)):
        raise SetupError(f"port {port} is in use. Stop your own lab serve, and run setup again.")
    template = (source / UNIT.name).read_text(encoding="utf-8")
    return template.format(
        user=owner.pw_uid,
        folder=options.serve.replace("%", "%%"),
        path=_quoted(f"PATH={path}"),
        command=" ".join(map(_quoted, [program, *arguments, "--port", str(port)])),
    )


def start(text: str, classroom: Classroom) -> None:
    """Waits until it answers. An unchanged service keeps running, because it may be grading."""
    if _state() == "running" and UNIT.exists() and UNIT.read_text(encoding="utf-8") == text:
        return
    print("Starting lab serve")
    service.start_unit(UNIT, text)
    deadline = time.monotonic() + 180
    while not answers(("127.0.0.1", local_port(classroom))):
        if _state() != "running" or time.monotonic() > deadline:
            log = run("journalctl", "-u", UNIT.name, "-n", 10, "-o", "cat", failure="no log:")
            raise SetupError(f"lab serve did not start:\n{log}")
        time.sleep(1)


def remove() -> None:
    service.remove_unit(UNIT)


def _owner(folder: Path) -> pwd.struct_passwd:
    # In another folder, lab serve would start an empty class.
    if not (folder / "workshop/workshop.sqlite").is_file():
        raise SetupError(f"--serve: lab serve has never run in {folder}. Name the class's folder.")
    uid = folder.stat().st_uid
    advice = f"Run: chown -R YOUR_ACCOUNT: {shlex.quote(str(folder))}"
    if uid == 0:
        raise SetupError(f"--serve: lab serve must not run as root, who owns {folder}. {advice}")
    try:
        return pwd.getpwuid(uid)
    except KeyError as error:
        raise SetupError(f"--serve: the owner of {folder} has no account. {advice}") from error


def _state() -> str:
    query = ["systemctl", "show", "--value", "--property=SubState", UNIT.name]
    return subprocess.run(query, capture_output=True, text=True).stdout.strip()


def _quoted(word: str) -> str:
    """One word in a unit file."""
    return '"' + word.replace("\\", "\\\\").replace('"', '\\"').replace("%", "%%") + '"'
