"""JupyterHub's authenticator and spawner. Both reread the class, so setup needs no restart."""

import asyncio
import contextlib
import os
import pwd
import shutil
import signal
import subprocess
import time
from collections import defaultdict, deque
from typing import Any

from jupyterhub.auth import Authenticator
from jupyterhub.spawner import LocalProcessSpawner, SpawnException
from jupyterhub.utils import get_browser_protocol, random_port, wait_for_http_server
from tornado.web import HTTPError

from . import accounts, homes, hub_api, layout
from .classroom import Classroom, account_name
from .layout import MIB
from .options import Options
from .sandbox import Sandbox

MAX_FAILURES_PER_MINUTE = 5
COMMAND_SECONDS = 15
START_FAILED = {
    "en": "JupyterLab ended while starting. Show this to your instructor.",
    "ko": "JupyterLab이 시작 도중 종료되었습니다. 이 화면을 강사에게 보여 주세요.",
}
DISK_FULL = {"en": "Your home folder is full.", "ko": "홈 폴더가 가득 찼습니다."}


def _sandbox(name: str) -> Sandbox:
    # After a reboot, the first login mounts the home.
    homes.mount(name)
    return Sandbox(pwd.getpwnam(name), Classroom.read(layout.CLASS_FILE), Options.read())


async def _run(sandbox: Sandbox, *program: str, typed: str = "") -> tuple[int, str]:
    """Runs a short command as a participant. Returns its status and the end of its output."""
    process = await asyncio.create_subprocess_exec(
        *sandbox.command(*program),
        env={"PATH": "/usr/bin"},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        start_new_session=True,
    )
    try:
        output, _ = await asyncio.wait_for(process.communicate(typed.encode()), COMMAND_SECONDS)
    except asyncio.TimeoutError:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        output = b"no answer in time"
    return await process.wait(), output[-500:].decode(errors="replace").strip()


async def _describe_failed_start(sandbox: Sandbox) -> str:
    language, home = sandbox.classroom.language, sandbox.account.pw_dir
    # A full disk leaves no log.
    if shutil.disk_usage(home).free < MIB:
        return f"{START_FAILED[language]} {DISK_FULL[language]}"
    # Not as root, because the log may be a link. If the sandbox is the cause, it says so here.
    status, output = await _run(sandbox, "sh", "-c", "tail -c 500 .jupyter.log | tail -n 3")
    source = f"{home}/.jupyter.log: " if status == 0 else ""
    return f"{START_FAILED[language]} {source}{output}"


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
        status, output = await _run(sandbox, *join, typed=f"{code}\n")
        if status != 0:
            self.log.warning("%s did not join: %r", name, output)


class SandboxSpawner(LocalProcessSpawner):
    """Runs a participant's JupyterLab in their sandbox."""

    def make_preexec_fn(self, name: str) -> None:
        """The command changes to the account itself, after root has set the limits."""

    async def start(self) -> Any:
        sandbox = _sandbox(self.user.name)
        # A hub that stopped during an earlier start has no record of that server.
        accounts.end_processes(self.user.name)
        self.port = random_port()
        self.cmd = sandbox.command(
            layout.SCRIPTS / "start-jupyter", *sandbox.start_course(), port=self.port
        )
        address = await super().start()
        if not await self._comes_up():
            message = await _describe_failed_start(sandbox)
            error = SpawnException(message, reason="ended", status_code=500)
            # Otherwise the page also shows the exception's class and status.
            error.jupyterhub_message = message
            raise error
        return address

    async def _comes_up(self) -> bool:
        """JupyterHub's own wait would continue after the process has ended."""
        url = f"http://127.0.0.1:{self.port}{self.server.base_url}api"
        answer = asyncio.create_task(wait_for_http_server(url, timeout=hub_api.START_SECONDS))
        try:
            while await self.poll() is None:
                if answer.done():
                    answer.result()
                    return True
                await asyncio.sleep(0.2)
            return False
        finally:
            answer.cancel()

    async def poll(self) -> Any:
        # After a reboot, another process may have the stored number, and the hub would kill it.
        if self.proc is None and self.pid and not accounts.owns_process(self.user.name, self.pid):
            self.clear_state()
        return await super().poll()

    def get_env(self) -> dict[str, str]:
        env: dict[str, str] = super().get_env()
        prefix = self.server.base_url
        # pasta delivers the hub's connections to the private network's own address.
        env["JUPYTERHUB_SERVICE_URL"] = f"http://0.0.0.0:{self.port}{prefix}"
        if public_url := Options.read().public_url:
            env["LAB_JUPYTER_URL"] = public_url + prefix
        elif self.handler is not None:
            request = self.handler.request
            env["LAB_JUPYTER_URL"] = f"{get_browser_protocol(request)}://{request.host}{prefix}"
        return env
