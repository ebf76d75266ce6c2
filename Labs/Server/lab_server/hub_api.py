"""What setup asks of the running hub, through its REST API."""

import json
import urllib.request
from collections.abc import Container
from urllib.error import HTTPError

from . import layout
from .errors import SetupError

URL = f"http://127.0.0.1:{layout.HUB_API_PORT}/hub/api/"
# How long a JupyterLab may take to start, when a whole room logs in at once.
START_SECONDS = 300


def request(method: str, url: str, tolerated: Container[int] = ()) -> str:
    """Returns the response's text. Raises for an error status that is not tolerated."""
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        headers = {"Authorization": f"token {layout.TOKEN_FILE.read_text()}"}
        message = urllib.request.Request(url, headers=headers, method=method)
        with without_proxy.open(message, timeout=60) as response:
            return str(response.read(), "utf-8", "replace")
    except OSError as error:
        if isinstance(error, HTTPError) and error.code in tolerated:
            return ""
        raise SetupError(f"{method} {url} failed: {error}. Run setup again.") from error


def is_running() -> bool:
    try:
        # Only this hub accepts the token.
        request("GET", f"{URL}user")
    except SetupError:
        return False
    return True


def start_server(account: str) -> None:
    """Starts the JupyterLab of an account that the hub does not know yet, and waits for it."""
    request("POST", f"{URL}users/{account}")
    # The last progress event has the reason for a failure, whether that comes early or late.
    request("POST", f"{URL}users/{account}/server", tolerated=[500])
    events = request("GET", f"{URL}users/{account}/server/progress")
    last = json.loads(events.strip().splitlines()[-1].removeprefix("data:"))
    if not last.get("ready"):
        raise SetupError(f"the editor does not start for a participant. {last['message']}")


def stop_server(account: str) -> None:
    # 400: it is just starting. 404: the participant never logged in.
    request("DELETE", f"{URL}users/{account}/server", tolerated=[400, 404])


def log_out(account: str) -> None:
    """Ends a participant's server and logins. Their account and files stay."""
    request("DELETE", f"{URL}users/{account}", tolerated=[404])
