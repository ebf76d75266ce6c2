"""Starts and stops the hub: as a systemd service, or else as a background process."""

import contextlib
import os
import shutil
import signal
import subprocess
import time
import urllib.error
import urllib.request
from pathlib import Path

from . import layout
from .errors import SetupError, run
from .sandbox import SLICE

UNIT = Path("/etc/systemd/system/lab-server.service")
PID_FILE = layout.STATE / "hub.pid"
LOG_FILE = layout.STATE / "hub.log"
CONFIG = layout.SCRIPTS / "jupyterhub_config.py"


def log_command() -> str:
    return f"journalctl -u {UNIT.stem}" if layout.has_systemd() else f"less {LOG_FILE}"


def is_running() -> bool:
    try:
        # Only this hub accepts the token.
        _request("GET", "user")
    except OSError:
        return False
    return True


def start(source: Path) -> None:
    """Starts the hub, and waits until it answers."""
    process = None
    if layout.has_systemd():
        shutil.copyfile(source / UNIT.name, UNIT)
        run("systemctl", "daemon-reload", failure="cannot reload systemd:")
        run("systemctl", "enable", "--now", UNIT.name, failure="cannot start the hub:")
    else:
        with LOG_FILE.open("ab") as log:
            process = subprocess.Popen(
                [layout.VENV / "bin/jupyterhub", "--config", CONFIG],
                cwd=layout.STATE,
                env={"PATH": "/usr/sbin:/usr/bin", "LANG": "C.UTF-8"},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
    deadline = time.monotonic() + 180
    while not is_running():
        if time.monotonic() > deadline or (process and process.poll() is not None):
            raise SetupError(f"the hub did not start. For the reason, run: {log_command()}")
        time.sleep(0.5)


def stop() -> None:
    """Stops the hub, which stops the participants' servers."""
    if layout.has_systemd() and UNIT.exists():
        run("systemctl", "stop", UNIT.name, SLICE, failure="cannot stop the hub:")
    else:
        _end_process(PID_FILE, bytes(CONFIG))
        # A hub that failed leaves its proxy running.
        _end_process(layout.STATE / "jupyterhub-proxy.pid", b"configurable-http-proxy")


def remove() -> None:
    stop()
    if UNIT.exists():
        run("systemctl", "disable", UNIT.name, failure="cannot disable the hub:")
        UNIT.unlink()


def log_out(account: str) -> None:
    """Ends a participant's server and logins. Their account and files stay."""
    try:
        _request("DELETE", f"users/{account}")
    except OSError as error:
        # The hub does not know a participant who never logged in.
        if not (isinstance(error, urllib.error.HTTPError) and error.code == 404):
            raise SetupError(f"cannot log out {account}: {error}. Run setup again.") from error


def _end_process(pid_file: Path, name: bytes) -> None:
    with contextlib.suppress(FileNotFoundError, ProcessLookupError, ValueError):
        pid = int(pid_file.read_text())
        command = Path(f"/proc/{pid}/cmdline")
        # After a reboot, another process may have the number.
        if name in command.read_bytes():
            os.kill(pid, signal.SIGTERM)
        deadline = time.monotonic() + 60
        while name in command.read_bytes():
            if time.monotonic() > deadline:
                raise SetupError(f"the hub does not stop. End it with: kill -9 {pid}")
            time.sleep(0.2)


def _request(method: str, path: str) -> None:
    request = urllib.request.Request(
        f"http://127.0.0.1:{layout.HUB_API_PORT}/hub/api/{path}",
        headers={"Authorization": f"token {layout.TOKEN_FILE.read_text()}"},
        method=method,
    )
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    without_proxy.open(request, timeout=60).close()
