"""What this machine must provide. setup checks it before it installs anything."""

import ipaddress
import os
import platform
import shutil
import socket
from pathlib import Path

from . import hub_api, layout, service
from .classroom import Classroom
from .errors import SetupError
from .options import Options

TUN = Path("/dev/net/tun")
# Kernel settings, with the values that forbid and allow unprivileged user namespaces.
NAMESPACE_SETTINGS = [
    ("user.max_user_namespaces", "0", "15000"),
    ("kernel.unprivileged_userns_clone", "0", "1"),
]


def require_release() -> None:
    release = platform.freedesktop_os_release()
    # Debian's testing has no number.
    is_supported = release["ID"] == "debian" and int(release.get("VERSION_ID", "13")) >= 13
    # A machine that already serves a class has passed the trial.
    if not (is_supported or layout.CLASS_FILE.exists()):
        raise SetupError(
            f"this machine runs {release['PRETTY_NAME']}. Use Debian 13, because the sandbox"
            " depends on its systemd, pasta and kernel settings."
        )


def require_namespaces() -> None:
    for name, forbidding, allowing in NAMESPACE_SETTINGS:
        file = Path("/proc/sys", *name.split("."))
        if file.exists() and file.read_text().strip() == forbidding:
            raise SetupError(
                "this machine forbids unprivileged user namespaces, which the sandbox needs."
                f" Add {name}={allowing} to /etc/sysctl.d/99-lab.conf, and run: sysctl --system"
            )
    # pasta can hang without this device.
    try:
        TUN.open("rb").close()
    except OSError as error:
        raise SetupError(
            f"cannot open {TUN}, which the sandbox needs: {error.strerror}. Run: modprobe tun."
            " If this is a container, use a virtual machine."
        ) from error
    if TUN.stat().st_mode & 0o006 != 0o006:
        raise SetupError(f"participants cannot open {TUN}. Run: chmod 666 {TUN}")


def require_loop_devices() -> None:
    if not Path("/dev/loop-control").exists():
        raise SetupError(
            "there are no loop devices, which the homes need. Run: modprobe loop."
            " If this is a container, use a virtual machine."
        )


def find_swift(named: str, classroom: Classroom) -> str:
    """The folder with swiftc, or "" if there is none and the class does not need it."""
    compiler = shutil.which("swiftc", path=named or None)
    if not compiler:
        if not named and "swift" not in classroom.weeks.values():
            return ""
        raise SetupError(
            f"there is no swiftc {f'in {named}' if named else 'on the PATH'}. Install Swift with:"
            " apt-get install swiftlang libc6-dev, or name a toolchain's folder with --swift."
            " For a class in Python, run: lab package --server FOLDER --python"
        )
    folder = Path(compiler).resolve().parent
    # Participants see the whole toolchain, which must not expose a home folder.
    if folder.parts[1:2] not in [("usr",), ("opt",)] or folder.parent == Path("/opt"):
        raise SetupError(f"participants cannot use Swift in {folder}. Move it to /opt/swift.")
    return str(folder)


def require_free_ports(options: Options, previous: Options) -> None:
    """Checks the new address while a running hub still serves the old one."""
    internal = [layout.HUB_API_PORT, layout.PROXY_API_PORT]
    if options.port in internal:
        raise SetupError(f"the hub needs port {options.port} internally. Choose another --port.")
    if hub_api.is_running():
        places = [(options.host, 0 if options.port == previous.port else options.port)]
    else:
        service.stop()
        places = [(options.host, options.port), *(("127.0.0.1", port) for port in internal)]
    for host, port in places:
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        try:
            socket.create_server((host, port), family=family).close()
        except OSError as error:
            raise SetupError(
                f"cannot listen on {host}, port {port or options.port}:"
                f" {os.strerror(error.errno or 0)}."
                " Stop what uses the port, or choose another --host or --port."
            ) from error


def require_host_name(options: Options) -> None:
    """JupyterHub connects to this machine by name if it listens on all addresses."""
    name = socket.gethostname()
    try:
        if ipaddress.ip_address(options.host).is_unspecified:
            socket.getaddrinfo(name, None)
    except OSError as error:
        raise SetupError(
            f"this machine cannot resolve its own name. Add to /etc/hosts: 127.0.1.1 {name}"
        ) from error
