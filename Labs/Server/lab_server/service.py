"""Starts and stops the hub: as a systemd service, or else as a background process."""

import contextlib
import os
import signal
import subprocess
import time
from pathlib import Path

from . import hub_api, layout
from .errors import SetupError, run

UNIT = Path("/etc/systemd/system/lab-server.service")
PID_FILE = layout.STATE / "hub.pid"
LOG_FILE = layout.STATE / "hub.log"
CONFIG = layout.SCRIPTS / "jupyterhub_config.py"


def log_command() -> str:
    return f"journalctl -u {UNIT.stem}" if layout.has_systemd() else f"less {LOG_FILE}"


def start_unit(unit: Path, text: str) -> None:
    """Installs a systemd service, and starts it now and at each boot."""
    unit.write_text(text, encoding="utf-8")
    # This also makes systemd read the file.
    run("systemctl", "enable", unit.name, failure=f"cannot enable {unit.name}:")
    run("systemctl", "restart", unit.name, failure=f"cannot start {unit.name}:")


def remove_unit(unit: Path) -> None:
    if unit.exists():
        run("systemctl", "disable", "--now", unit.name, failure=f"cannot disable {unit.name}:")
        unit.unlink()


def start(source: Path) -> None:
    """Starts the hub, and waits until it answers."""
    process = None
    if layout.has_systemd():
        start_unit(UNIT, (source / UNIT.name).read_text(encoding="utf-8"))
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
    while not hub_api.is_running():
        if time.monotonic() > deadline or (process and process.poll() is not None):
            raise SetupError(f"the hub did not start. For the reason, run: {log_command()}")
        time.sleep(0.5)


def stop() -> None:
    """Stops the hub. The participants' servers keep running."""
    if layout.has_systemd() and UNIT.exists():
        run("systemctl", "stop", UNIT.name, failure="cannot stop the hub:")
    else:
        _end_process(PID_FILE, bytes(CONFIG))
        # A hub that failed leaves its proxy running.
        _end_process(layout.STATE / "jupyterhub-proxy.pid", b"configurable-http-proxy")


def remove() -> None:
    stop()
    remove_unit(UNIT)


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
