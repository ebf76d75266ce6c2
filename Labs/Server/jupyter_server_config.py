"""The configuration of each participant's Jupyter server."""

from datetime import datetime, timezone
from typing import Any

from jupyter_server.services.contents.checkpoints import AsyncCheckpoints


class NoCheckpoints(AsyncCheckpoints):
    """Jupyter would keep a copy of each source file beside it, which lab would build and submit."""

    async def create_checkpoint(self, contents_mgr: Any, path: str) -> dict[str, Any]:
        return {"id": "none", "last_modified": datetime.now(timezone.utc)}

    async def list_checkpoints(self, path: str) -> list[Any]:
        return []


c = get_config()  # type: ignore[name-defined]  # noqa: F821

c.ContentsManager.checkpoints_class = NoCheckpoints
c.AsyncContentsManager.checkpoints_class = NoCheckpoints
# The pages are in .lab.
c.ContentsManager.allow_hidden = True
c.ContentsManager.preferred_dir = "course"
c.ServerApp.terminado_settings = {
    "shell_command": ["/bin/bash", "--rcfile", "/opt/lab-server/scripts/bashrc"]
}
c.ServerApp.jpserver_extensions = {"jupyter_lsp": False}
c.KernelSpecManager.allowed_kernelspecs = {"none"}
c.LabApp.extension_manager = "readonly"
c.LabApp.news_url = None
c.LabApp.check_for_updates_class = "jupyterlab.NeverCheckForUpdate"
