"""Builds the command with which root runs a program as a participant.

Each tool executes the next: the limits, the account, a private network (pasta) with its firewall,
and a private view of the files and processes (bubblewrap).
"""

import os
import pwd
from dataclasses import dataclass
from pathlib import Path

from . import layout
from .classroom import Classroom
from .layout import MIB
from .network import Network
from .options import Options

SLICE = "lab-participants.slice"


def visible_folders(options: Options) -> list[Path]:
    """What participants see of this machine, read-only, apart from their home."""
    folders = [Path("/usr"), Path("/etc"), layout.PROGRAMS]
    if options.swift and not Path(options.swift).is_relative_to("/usr"):
        folders.append(Path(options.swift).parent)
    return folders


@dataclass(frozen=True)
class Sandbox:
    account: pwd.struct_passwd
    classroom: Classroom
    options: Options

    @property
    def network(self) -> Network:
        return Network(self.classroom, self.options)

    def command(self, *program: object, port: int | None = None) -> list[str]:
        """`port` is the one port of the private network that this machine can connect to."""
        user = ["setpriv", "--reuid", self.account.pw_uid, "--regid", self.account.pw_gid]
        user += ["--clear-groups", "--"]
        words = [*self._limits(), *user, *self.network.command(port), *self._files(), *program]
        return [str(word) for word in words]

    def start_course(self) -> list[object]:
        """The program that starts the course folder, unless it exists."""
        weeks = [f"{name}:{language}" for name, language in self.classroom.weeks.items()]
        return [layout.SCRIPTS / "start-course", self.classroom.language, *weeks]

    def _limits(self) -> list[object]:
        options = self.options
        # lab starts a worker per core that it may use, so this also bounds a test's memory.
        cores = sorted(os.sched_getaffinity(0))
        first = self.account.pw_uid * options.cores
        own = {cores[(first + index) % len(cores)] for index in range(options.cores)}
        words: list[object] = ["taskset", "--cpu-list", ",".join(map(str, sorted(own)))]
        # The hub must stay responsive, and must not be what the kernel kills for memory.
        words += ["nice", "-n", 5, "choom", "-n", 500, "--"]
        words += ["prlimit", "--core=0", f"--fsize={1024 * MIB}"]
        if not layout.has_systemd():
            return [*words, f"--nproc={options.processes}", f"--data={options.memory * MIB}", "--"]
        scope: list[object] = ["systemd-run", "--scope", "--quiet", "--collect"]
        scope += [f"--slice={SLICE}", "--expand-environment=no"]
        for limit in (
            "CPUWeight=100",
            # A program can widen its affinity, but not this.
            f"CPUQuota={options.cores * 100}%",
            f"MemoryMax={options.memory}M",
            "MemorySwapMax=0",
            f"TasksMax={options.processes}",
            # Only the process that took the memory is killed, not the editor with it.
            "OOMPolicy=continue",
        ):
            scope += ["--property", limit]
        return [*scope, "--", *words, "--"]

    def _files(self) -> list[object]:
        account = self.account
        words: list[object] = ["/usr/bin/bwrap", "--unshare-user", "--unshare-pid", "--unshare-ipc"]
        # pasta has mapped the account to root.
        words += ["--uid", account.pw_uid, "--gid", account.pw_gid, "--cap-drop", "ALL"]
        words += ["--die-with-parent", "--proc", "/proc", "--dev", "/dev"]
        for scratch in ("/tmp", "/var/tmp", "/dev/shm"):
            words += ["--size", 512 * MIB, "--tmpfs", scratch]
        for folder in [*visible_folders(self.options), "/sys/devices/system/cpu"]:
            words += ["--ro-bind", folder, folder]
        for name in ("bin", "sbin", "lib", "lib64"):
            words += ["--symlink", f"usr/{name}", f"/{name}"]
        if Path("/etc/resolv.conf").exists():
            words += ["--ro-bind", layout.SCRIPTS / "resolv.conf"]
            words += [Path("/etc/resolv.conf").resolve()]
        words += ["--bind", account.pw_dir, account.pw_dir, "--chdir", account.pw_dir]
        words += ["--remount-ro", "/"]
        for name, value in self._environment().items():
            words += ["--setenv", name, value]
        return [*words, "--"]

    def _environment(self) -> dict[str, str]:
        path = [str(layout.LAB / "bin"), self.options.swift, "/usr/local/bin", "/usr/bin"]
        return {
            "HOME": self.account.pw_dir,
            "USER": self.account.pw_name,
            "SHELL": "/bin/bash",
            "LANG": "C.UTF-8",
            "PATH": ":".join(dict.fromkeys(filter(None, path))),
            **self.network.environment(),
        }
