"""The configuration of each participant's Jupyter server."""

import sys
import time
from contextlib import suppress
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from jupyter_archive import handlers as archive_handlers
from jupyter_server.services.contents.checkpoints import AsyncCheckpoints
from tornado.web import HTTPError

VERSIONS = "earlier-versions"
MAX_VERSIONS_PER_FILE = 100
MAX_VERSION_CHARACTERS = 1_000_000
# A save keeps the text that it replaces after this long, or if it loses this many lines.
SECONDS_BETWEEN_VERSIONS = 60
MIN_LOST_LINES = 5


class NoCheckpoints(AsyncCheckpoints):
    """Jupyter would keep a copy of each source file beside it, which lab would build and submit."""

    async def create_checkpoint(self, contents_mgr: Any, path: str) -> dict[str, Any]:
        return {"id": "none", "last_modified": datetime.now(timezone.utc)}

    async def list_checkpoints(self, path: str) -> list[Any]:
        return []


def keep_version(folder: Path, old: str, new: str) -> None:
    """Copies a file's old text into its folder of versions, if it is worth keeping."""
    if old in ("", new) or len(old) > MAX_VERSION_CHARACTERS:
        return
    folder.mkdir(parents=True, exist_ok=True)
    versions = sorted(folder.glob("[0-9]*Z-*"))
    is_due = not versions or time.time() - versions[-1].stat().st_mtime >= SECONDS_BETWEEN_VERSIONS
    if is_due or len(set(old.splitlines()) - set(new.splitlines())) >= MIN_LOST_LINES:
        now = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H%M%S.%f")[:-3]
        (folder / f"{now}Z-{folder.name}").write_text(old, encoding="utf-8")
        for version in versions[: 1 - MAX_VERSIONS_PER_FILE]:
            version.unlink()


def before_save(model: dict[str, Any], path: str, contents_manager: Any) -> None:
    """workplace/open-file.js names the text that it replaces. Any other is not overwritten."""
    file = Path(contents_manager.root_dir, path.strip("/"))
    if "replaces" not in model or not file.is_file():
        return
    if file.read_text(encoding="utf-8", errors="replace") != model["replaces"]:
        raise HTTPError(409, "The file changed on disk.")
    # A full disk must not prevent the save that makes room.
    with suppress(OSError):
        folder = Path(contents_manager.root_dir, VERSIONS, path.strip("/"))
        keep_version(folder, model["replaces"], model["content"])


def make_archive_without_token(handler: Any, archive_format: str) -> Any:
    """A download gets passed on, and the token in .lab/workshop acts as the participant."""
    archive = make_archive(handler, archive_format)
    add = archive.add

    def add_unless_private(file: str, name: str) -> None:
        if "/.lab/workshop/" not in file:
            add(file, name)

    archive.add = add_unless_private
    return archive


# jupyter-archive has no setting for leaving files out. requirements.txt fixes its version.
make_archive = archive_handlers.make_writer
archive_handlers.make_writer = make_archive_without_token

c = get_config()  # type: ignore[name-defined]  # noqa: F821

c.ContentsManager.checkpoints_class = NoCheckpoints
c.AsyncContentsManager.checkpoints_class = NoCheckpoints
c.ContentsManager.pre_save_hook = before_save
# The pages are in .lab.
c.ContentsManager.allow_hidden = True
c.ContentsManager.preferred_dir = "course"
c.ServerApp.terminado_settings = {
    "shell_command": ["/bin/bash", "--rcfile", "/opt/lab-server/scripts/bashrc"]
}
# Keys that wait in a silent connection would run when the network returns, unless it is closed.
c.ServerApp.tornado_settings = {"ws_ping_interval": 1000, "ws_ping_timeout": 5000}
c.LanguageServerManager.autodetect = False
c.LanguageServerManager.language_servers = {
    "pylsp": {
        "version": 2,
        "argv": [sys.executable, "-I", "/opt/lab-server/scripts/language_server.py"],
        "display_name": "pylsp",
        "languages": ["python"],
        "mime_types": ["text/python", "text/x-python", "text/x-ipython"],
        "requires_documents_on_disk": False,
    }
}
c.KernelSpecManager.allowed_kernelspecs = {"none"}
c.LabApp.extension_manager = "readonly"
c.LabApp.news_url = None
c.LabApp.check_for_updates_class = "jupyterlab.NeverCheckForUpdate"
