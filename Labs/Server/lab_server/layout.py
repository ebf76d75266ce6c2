"""Where the server keeps its files, and the ports that it uses internally."""

from pathlib import Path

MIB = 1024 * 1024

# Programs, which participants can read.
PROGRAMS = Path("/opt/lab-server")
VENV = PROGRAMS / "venv"
LAB = PROGRAMS / "lab"
SCRIPTS = PROGRAMS / "scripts"
SHARED_CACHE = PROGRAMS / "cache"
CADDYFILE = PROGRAMS / "Caddyfile"

# Join codes and the hub's database, which only root can read.
STATE = Path("/var/lib/lab-server")
CLASS_FILE = STATE / "class.json"
OPTIONS_FILE = STATE / "options.json"
TOKEN_FILE = STATE / "setup-token"

HOMES = Path("/srv/lab-server")
HOME_IMAGES = HOMES / ".images"

# Every participant's network has the hub's API port too, so JupyterHub's default, 8081,
# would collide with a live cluster's second node.
HUB_API_PORT = 8701
PROXY_API_PORT = 8702


def has_systemd() -> bool:
    return Path("/run/systemd/system").is_dir()


def write_private(path: Path, text: str) -> None:
    """Replaces a file in one step, because the running hub may be reading it."""
    draft = path.with_suffix(".draft")
    draft.touch(mode=0o600)
    draft.write_text(text, encoding="utf-8")
    draft.replace(path)
