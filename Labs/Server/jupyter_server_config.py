"""The configuration of each participant's Jupyter server."""

import sys
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from jupyter_server.services.contents.checkpoints import AsyncCheckpoints
from tornado.web import HTTPError


class NoCheckpoints(AsyncCheckpoints):
    """Jupyter would keep a copy of each source file beside it, which lab would build and submit."""

    async def create_checkpoint(self, contents_mgr: Any, path: str) -> dict[str, Any]:
        return {"id": "none", "last_modified": datetime.now(timezone.utc)}

    async def list_checkpoints(self, path: str) -> list[Any]:
        return []


def refuse_stale_save(model: dict[str, Any], path: str, contents_manager: Any) -> None:
    """workplace/open-file.js names the text that it replaces. Any other is not overwritten."""
    file = Path(contents_manager.root_dir, path.strip("/"))
    if "replaces" not in model or not file.is_file():
        return
    if file.read_text(encoding="utf-8", errors="replace") != model["replaces"]:
        raise HTTPError(409, "The file changed on disk.")


c = get_config()  # type: ignore[name-defined]  # noqa: F821

c.ContentsManager.checkpoints_class = NoCheckpoints
c.AsyncContentsManager.checkpoints_class = NoCheckpoints
c.ContentsManager.pre_save_hook = refuse_stale_save
# The pages are in .lab.
c.ContentsManager.allow_hidden = True
c.ContentsManager.preferred_dir = "course"
c.ServerApp.terminado_settings = {
    "shell_command": ["/bin/bash", "--rcfile", "/opt/lab-server/scripts/bashrc"]
}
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
