"""Sets up JupyterHub for the class in this folder, on Debian 13.

Run it again after `lab package --server` to add latecomers, and to apply new codes, settings
or a new lab. It never changes a participant's work. Options are kept for the next run.
"""

import argparse
import dataclasses
import ipaddress
import os
import secrets
import shutil
import socket
import sys
from collections.abc import Callable
from pathlib import Path

from . import accounts, layout, programs, service, trial
from .classroom import Classroom
from .errors import SetupError, run
from .options import Options
from .sandbox import Sandbox

SOURCE = Path(__file__).resolve().parent.parent
# The accounts whose logins must end, until the hub has confirmed that.
LOGOUTS_FILE = layout.STATE / "pending-logouts"


def number(low: int, high: int) -> Callable[[str], int]:
    def parse(text: str) -> int:
        if not (text.isdecimal() and low <= int(text) <= high):
            raise argparse.ArgumentTypeError(f"write a number from {low} to {high}")
        return int(text)

    return parse


def address(text: str) -> str:
    return str(ipaddress.ip_address(text))


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="setup", description=__doc__)
    add, default = parser.add_argument, Options()
    add("--host", type=address, help=f"the address to listen on ({default.host}); 0.0.0.0 is all")
    add("--port", type=number(1, 65535), help=f"the port to listen on ({default.port})")
    add("--cores", type=number(1, 1024), help=f"cores per participant ({default.cores})")
    add("--memory", type=number(512, 2**20), help=f"MiB per participant ({default.memory})")
    add(
        "--processes",
        type=number(128, 2**16),
        help=f"processes and threads per participant ({default.processes})",
    )
    add("--swift", metavar="FOLDER", help="the folder with swiftc, if it is not on root's PATH")
    add("--remove", action="store_true", help="remove the hub and the accounts; keep the work")
    return parser.parse_args()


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
    if service.is_running():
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


def enrol(classroom: Classroom, options: Options) -> None:
    """Creates the accounts and their course folders, and then lets their owners log in."""
    print("Preparing the accounts")
    for name, participant in classroom.participants.items():
        if (layout.HOMES / name / "course").exists() and name in accounts.existing():
            continue
        sandbox = Sandbox(accounts.ensure(name), classroom, options)
        failure = f"cannot start the course folder of {participant.id}:"
        run(*sandbox.command(*sandbox.start_course()), failure=failure)
    logouts = LOGOUTS_FILE.read_text().split() if LOGOUTS_FILE.exists() else []
    if layout.CLASS_FILE.exists():
        for name, old in Classroom.read(layout.CLASS_FILE).participants.items():
            new = classroom.participants.get(name)
            if not (new and new.has_code(old.code)):
                logouts.append(name)
    layout.write_private(LOGOUTS_FILE, "\n".join(logouts))
    layout.write_private(layout.CLASS_FILE, (SOURCE / "class.json").read_text(encoding="utf-8"))


def install(arguments: argparse.Namespace) -> None:
    classroom = Classroom.read(SOURCE / "class.json")
    previous = Options.read()
    chosen = {name: value for name, value in vars(arguments).items() if value not in (None, False)}
    options = dataclasses.replace(previous, **chosen)
    options = dataclasses.replace(options, swift=find_swift(options.swift, classroom))
    # A copy may have lost its mode, and class.json has the codes.
    SOURCE.chmod(0o700)
    for folder, mode in ((layout.PROGRAMS, 0o755), (layout.STATE, 0o700), (layout.HOMES, 0o711)):
        folder.mkdir(mode=mode, parents=True, exist_ok=True)
        folder.chmod(mode)
    if not layout.TOKEN_FILE.exists():
        layout.write_private(layout.TOKEN_FILE, secrets.token_hex(32))
    require_host_name(options)
    require_free_ports(options, previous)

    programs.install_packages()
    is_new = programs.install_jupyter(SOURCE, classroom)
    is_changed = programs.install_scripts(SOURCE)
    programs.install_lab(SOURCE / "lab.tar.gz")
    trial.try_machine(classroom, options)
    enrol(classroom, options)

    if is_new or is_changed or options.url != previous.url or not service.is_running():
        print("Starting the hub")
        service.stop()
        options.write()
        service.start(SOURCE)
    options.write()
    for name in LOGOUTS_FILE.read_text().split():
        service.log_out(name)
    LOGOUTS_FILE.unlink()
    report(classroom, options)


def report(classroom: Classroom, options: Options) -> None:
    print(f"\nJupyterHub listens at {options.url}")
    print("The user name is the participant's id, and the password is their join code.")
    if ipaddress.ip_address(options.host).is_loopback:
        print("Only this machine can reach it. Add a reverse proxy, or use --host 0.0.0.0.")
    else:
        print("This is plain HTTP: anyone who can read the network's traffic can read the codes.")
    if not options.swift:
        print("There is no Swift here, so participants can use only Python.")
    if not layout.has_systemd():
        print("There is no systemd here, so memory is limited per process, not per participant.")
        print("Run setup again after a reboot.")
    try:
        socket.create_connection(classroom.join_address, timeout=5).close()
    except OSError:
        print(f"lab serve does not answer at {classroom.join_url}. Each login tries to join it.")
    print(f"The hub's log: {service.log_command()}")


def remove() -> None:
    service.remove()
    for name in accounts.existing():
        accounts.remove(name)
    for folder in (layout.PROGRAMS, layout.STATE):
        shutil.rmtree(folder, ignore_errors=True)
    print("Removed the hub and the accounts. Debian's packages stay installed.")
    if layout.HOMES.exists():
        print(f"The participants' work is in {layout.HOMES}. Delete it when nobody needs it.")


def main() -> None:
    arguments = parse_arguments()
    try:
        if os.geteuid() != 0:
            raise SetupError(f"only root can do this. Run: sudo {SOURCE / 'setup'}")
        if not shutil.which("dpkg-query"):
            raise SetupError("this machine does not have Debian's packages. Use Debian 13.")
        os.umask(0o022)
        os.environ["PATH"] += ":/usr/sbin"
        if arguments.remove:
            remove()
        else:
            install(arguments)
    except (SetupError, OSError) as error:
        sys.exit(f"setup: {error}")
    except KeyboardInterrupt:
        sys.exit("setup: interrupted. Run it again to continue.")


if __name__ == "__main__":
    main()
