"""JupyterHub's authenticator and spawner. Both read the class anew, so setup needs no restart."""

import asyncio
import contextlib
import pwd
import subprocess
import time
from collections import defaultdict, deque
from typing import Any

from jupyterhub.auth import Authenticator
from jupyterhub.spawner import LocalProcessSpawner
from jupyterhub.utils import get_browser_protocol, random_port
from tornado.web import HTTPError

from . import layout
from .classroom import Classroom, account_name
from .options import Options
from .sandbox import Sandbox

MAX_FAILURES_PER_MINUTE = 5
JOIN_SECONDS = 15


def _sandbox(name: str) -> Sandbox:
    return Sandbox(pwd.getpwnam(name), Classroom.read(layout.CLASS_FILE), Options.read())


class JoinCodeAuthenticator(Authenticator):
    """Accepts an id with its join code, and joins the course folder to lab serve."""

    def __init__(self, **arguments: Any) -> None:
        super().__init__(**arguments)
        self._failures: defaultdict[str, deque[float]] = defaultdict(
            lambda: deque(maxlen=MAX_FAILURES_PER_MINUTE)
        )

    async def authenticate(self, handler: Any, data: dict[str, str]) -> str | None:
        name = account_name(data.get("username", ""))
        participant = Classroom.read(layout.CLASS_FILE).participants.get(name)
        if participant is None:
            return None
        # Per id and not per address, because a whole room may share one address.
        failures = self._failures[name]
        if len(failures) == failures.maxlen and time.monotonic() - failures[0] < 60:
            raise HTTPError(429, "Too many wrong codes for this id. Try again in a minute.")
        if not participant.has_code(data.get("password", "")):
            failures.append(time.monotonic())
            return None
        await self._join(name, participant.code)
        return name

    async def _join(self, name: str, code: str) -> None:
        """A failure is only logged: the participant can work, and the next login tries again."""
        sandbox = _sandbox(name)
        join = ["sh", "-c", 'cd course && exec lab join "$0" -', sandbox.classroom.join_url]
        process = await asyncio.create_subprocess_exec(
            *sandbox.command(*join),
            env={"PATH": "/usr/bin"},
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            start_new_session=True,
        )
        try:
            _, errors = await asyncio.wait_for(
                process.communicate(f"{code}\n".encode()), JOIN_SECONDS
            )
        except asyncio.TimeoutError:
            with contextlib.suppress(ProcessLookupError):
                process.kill()
            errors = b"no answer in time"
        if await process.wait() != 0:
            self.log.warning("%s did not join: %r", name, errors[-500:].decode(errors="replace"))


class SandboxSpawner(LocalProcessSpawner):
    """Runs a participant's JupyterLab in their sandbox."""

    def make_preexec_fn(self, name: str) -> None:
        """The command changes to the account itself, after root has set the limits."""

    async def start(self) -> Any:
        sandbox = _sandbox(self.user.name)
        self.port = random_port()
        self.cmd = sandbox.command(
            layout.SCRIPTS / "start-jupyter", *sandbox.start_course(), port=self.port
        )
        first_week = next(iter(sandbox.classroom.weeks))
        readme = "README.ko.md" if sandbox.classroom.language == "ko" else "README.md"
        self.default_url = f"/lab/tree/course/{first_week}/{readme}"
        return await super().start()

    def get_env(self) -> dict[str, str]:
        env: dict[str, str] = super().get_env()
        prefix = self.server.base_url
        # pasta delivers the hub's connections to the private network's own address.
        env["JUPYTERHUB_SERVICE_URL"] = f"http://0.0.0.0:{self.port}{prefix}"
        # Only the browser's request knows the server's public address.
        if self.handler is not None:
            request = self.handler.request
            env["LAB_JUPYTER_URL"] = f"{get_browser_protocol(request)}://{request.host}{prefix}"
        return env
