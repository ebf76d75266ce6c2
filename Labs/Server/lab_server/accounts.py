"""The participants' Unix accounts. They have no password or shell, so only the hub starts them."""

import grp
import pwd
import subprocess
from pathlib import Path

from . import homes, layout
from .errors import SetupError, run

COMMENT = "lab participant"


def _is_ours(account: pwd.struct_passwd) -> bool:
    return account.pw_gecos == COMMENT and account.pw_dir == str(layout.HOMES / account.pw_name)


def existing() -> list[str]:
    """The accounts that setup has created."""
    return [account.pw_name for account in pwd.getpwall() if _is_ours(account)]


def ensure(name: str, home_mib: int) -> pwd.struct_passwd:
    """Creates an account and its private home, unless they exist."""
    home = layout.HOMES / name
    try:
        account = pwd.getpwnam(name)
    except KeyError:
        run(
            *("useradd", "--user-group", "--no-create-home", "--home-dir", home),
            *("--shell", "/usr/sbin/nologin", "--comment", COMMENT, name),
            failure=f"cannot create the account {name}:",
        )
        account = pwd.getpwnam(name)
    if not _is_ours(account):
        raise SetupError(f"the account {name} exists, but setup did not create it. Rename it.")
    homes.ensure(name, home_mib)
    home.chmod(0o700)
    # The home is new, or was kept when its account was removed.
    if home.stat().st_uid != account.pw_uid:
        owner = f"{name}:{grp.getgrgid(account.pw_gid).gr_name}"
        run("chown", "-R", "-h", owner, home, failure=f"cannot give {home} to {name}:")
    return account


def owns_process(name: str, pid: int) -> bool:
    """Whether a process is alive and runs as an account."""
    try:
        status = Path(f"/proc/{pid}/status").read_text(errors="replace")
        return f"\nUid:\t{pwd.getpwnam(name).pw_uid}\t" in status and "\nState:\tZ" not in status
    except (OSError, KeyError):
        return False


def end_processes(name: str) -> None:
    subprocess.run(["pkill", "--signal", "KILL", "--uid", name])


def remove(name: str) -> None:
    """Removes an account. Its home goes to root, because another account may get its uid."""
    end_processes(name)
    homes.release(name)
    run("userdel", "--force", name, failure=f"cannot remove the account {name}:")
    home = layout.HOMES / name
    if home.exists():
        run("chown", "-R", "-h", "root:root", home, failure=f"cannot give {home} to root:")
