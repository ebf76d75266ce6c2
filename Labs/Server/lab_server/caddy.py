"""Writes Caddy's configuration. The administrator installs it, as Caddy may have other sites."""

import re
from pathlib import Path
from string import Template

from . import board, layout
from .classroom import Classroom
from .options import Options


def board_url(public_url: str) -> str:
    """Another port of the hub's name."""
    return _without_port(public_url) + (":8444" if public_url.endswith(":8443") else ":8443")


def write(source: Path, classroom: Classroom, options: Options) -> None:
    url = options.public_url
    if not url.startswith("https:"):
        layout.CADDYFILE.unlink(missing_ok=True)
        return
    text = Template((source / "Caddyfile").read_text(encoding="utf-8")).substitute(
        public_url=url,
        board_url=board_url(url),
        plain_url=_without_port(url).replace("https", "http", 1),
        hub=options.local_url.rstrip("/"),
        board=f"http://127.0.0.1:{board.local_port(classroom)}",
    )
    layout.CADDYFILE.write_text(text, encoding="utf-8")


def _without_port(url: str) -> str:
    return re.sub(":[0-9]+$", "", url)
