"""Sets up JupyterHub for the class in this folder, on Debian 13.

Run it again after `lab package --server` to add latecomers, and to apply new codes, settings
or a new lab. It never changes a participant's work. Options are kept for the next run;
an empty value, as in --proxy '', turns one off. See: lab read shared-server
"""

import argparse
import contextlib
import dataclasses
import ipaddress
import os
import secrets
import shutil
import sys
from pathlib import Path

from . import (
    accounts,
    board,
    caddy,
    command_line,
    homes,
    hub_api,
    layout,
    machine,
    programs,
    service,
    trial,
)
from .classroom import Classroom, account_name
from .errors import SetupError, run
from .options import Options
from .sandbox import Sandbox

SOURCE = Path(__file__).resolve().parent.parent
# The accounts whose logins must end, until the hub has confirmed that.
LOGOUTS_FILE = layout.STATE / "pending-logouts"
# It exists while the hub and the participants' servers are older than their programs or firewall.
RESTART_FILE = layout.STATE / "pending-restart"


def enrol(classroom: Classroom, options: Options) -> None:
    """Creates the accounts and their course folders, and then lets their owners log in."""
    print("Preparing the accounts")
    # No program may write to a home while it moves into an image.
    for name in accounts.existing():
        if name in classroom.participants and homes.must_move(name, options.home_mib):
            service.stop()
            accounts.end_processes(name)
    for name, participant in classroom.participants.items():
        sandbox = Sandbox(accounts.ensure(name, options.home_mib), classroom, options)
        if (layout.HOMES / name / "course").exists():
            continue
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
    machine.require_release()
    machine.require_namespaces()
    machine.require_loop_devices()
    classroom = Classroom.read(SOURCE / "class.json")
    previous = Options.read()
    options = dataclasses.replace(previous, **command_line.chosen(arguments))
    options = dataclasses.replace(options, swift=machine.find_swift(options.swift, classroom))
    if arguments.serve_command and not options.serve:
        raise SetupError("--serve-command needs --serve with the class's folder.")
    board_unit = board.unit_text(SOURCE, classroom, options) if options.serve else None
    # A copy may have lost its mode, and class.json has the codes.
    SOURCE.chmod(0o700)
    for folder, mode in ((layout.PROGRAMS, 0o755), (layout.STATE, 0o700), (layout.HOMES, 0o711)):
        folder.mkdir(mode=mode, parents=True, exist_ok=True)
        folder.chmod(mode)
    if not layout.TOKEN_FILE.exists():
        layout.write_private(layout.TOKEN_FILE, secrets.token_hex(32))
    homes.require_space([*classroom.participants, trial.ACCOUNT], options.home_mib)
    machine.require_host_name(options)
    machine.require_free_ports(options, previous)

    programs.install_packages(classroom)
    if programs.install_jupyter(SOURCE, classroom):
        RESTART_FILE.touch()
    if programs.install_scripts(SOURCE):
        RESTART_FILE.touch()
    programs.install_lab(SOURCE / "lab.tar.gz")
    trial.try_machine(classroom, options)
    enrol(classroom, options)

    update_hub(options, previous)
    caddy.write(SOURCE, classroom, options)
    if board_unit:
        board.start(board_unit, classroom)
    else:
        board.remove()
    trial.try_editor(options)
    report(classroom, options)


def update_hub(options: Options, previous: Options) -> None:
    """Leaves a hub running with these options. Terminals end only if they must."""
    if options.withdraws_access(previous):
        RESTART_FILE.touch()
    if RESTART_FILE.exists() or options.url != previous.url or not hub_api.is_running():
        print("Starting the hub")
        service.stop()
        if RESTART_FILE.exists():
            for name in accounts.existing():
                accounts.end_processes(name)
            RESTART_FILE.unlink()
        options.write()
        service.start(SOURCE)
    options.write()
    for name in LOGOUTS_FILE.read_text().split():
        hub_api.log_out(name)
    LOGOUTS_FILE.unlink()


def report(classroom: Classroom, options: Options) -> None:
    print(f"\nJupyterHub listens at {options.url}")
    print("The user name is the participant's id, and the password is their join code.")
    if not ipaddress.ip_address(options.host).is_loopback:
        print("This is plain HTTP: anyone who can read the network's traffic can read the codes.")
    elif layout.CADDYFILE.exists():
        board_url = caddy.board_url(options.public_url)
        print(f"To serve it at {options.public_url} and the board at {board_url}, run once:")
        print(f"  sudo cp --backup {layout.CADDYFILE} /etc/caddy && sudo systemctl reload caddy")
    else:
        print("Only this machine can reach it. Use --public-url for HTTPS, or --host 0.0.0.0.")
    allowed = filter(None, ["DNS", "lab serve", options.proxy, *options.allowed_networks])
    print(f"Participants reach no private or link-local address, except: {', '.join(allowed)}.")
    if not options.proxy and {"http_proxy", "https_proxy"} & set(map(str.lower, os.environ)):
        print("You use an HTTP proxy. To let participants use it too, add --proxy URL.")
    print(f"Each home has {options.home_mib} MiB. To enlarge them, add --disk MIB.")
    if not options.swift:
        print("There is no Swift here, so participants cannot use it.")
    if not layout.has_systemd():
        print("There is no systemd here, so memory is limited per process, not per participant.")
        print("Run setup again after a reboot.")
    if options.serve:
        print(f"The board's address: journalctl -u {board.UNIT.stem}")
    if not board.answers(classroom.join_address):
        print(f"lab serve does not answer at {classroom.join_url}. Each login tries to join it.")
    print(f"The hub's log: {service.log_command()}")


def restart(participant_id: str) -> None:
    name = account_name(participant_id)
    if name not in accounts.existing():
        raise SetupError(f'no participant here has the id "{participant_id}". See join-codes.csv.')
    accounts.end_processes(name)
    # Otherwise the hub would notice only at its next poll.
    hub_api.stop_server(name)
    print(f"Ended the editor and programs of {participant_id}. Ask them to reload the page.")
    print(f"Their files and the editor's log, .jupyter.log, are in {layout.HOMES / name}.")


def remove() -> None:
    board.remove()
    service.remove()
    for name in accounts.existing():
        accounts.remove(name)
    with contextlib.suppress(OSError):
        layout.HOME_IMAGES.rmdir()
    for folder in (layout.PROGRAMS, layout.STATE):
        shutil.rmtree(folder, ignore_errors=True)
    print("Removed the services and the accounts. Debian's packages stay installed.")
    if layout.HOMES.exists():
        print(f"The participants' work is in {layout.HOMES}. Delete it when nobody needs it.")


def main() -> None:
    arguments = command_line.parse(__doc__)
    try:
        if os.geteuid() != 0:
            raise SetupError(f"only root can do this. Run: sudo {SOURCE / 'setup'}")
        os.umask(0o022)
        os.environ["PATH"] += ":/usr/sbin"
        if arguments.remove:
            remove()
        elif arguments.restart is not None:
            restart(arguments.restart)
        else:
            install(arguments)
    except (SetupError, OSError) as error:
        sys.exit(f"setup: {error}")
    except KeyboardInterrupt:
        sys.exit("setup: interrupted. Run it again to continue.")


if __name__ == "__main__":
    main()
