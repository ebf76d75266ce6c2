"""JupyterHub's configuration. The class and the administrator's options are in data files."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent))
from lab_server import hub_api, layout, service, trial
from lab_server.classroom import Classroom
from lab_server.hub import JoinCodeAuthenticator, SandboxSpawner
from lab_server.options import Options

c = get_config()  # type: ignore[name-defined]  # noqa: F821

c.JupyterHub.bind_url = Options.read().url
c.JupyterHub.hub_bind_url = f"http://127.0.0.1:{layout.HUB_API_PORT}"
c.ConfigurableHTTPProxy.api_url = f"http://127.0.0.1:{layout.PROXY_API_PORT}"
c.JupyterHub.pid_file = str(service.PID_FILE)
c.JupyterHub.upgrade_db = True

c.JupyterHub.authenticator_class = JoinCodeAuthenticator
# The authenticator accepts only the class.
c.Authenticator.allow_all = True
announcement = {
    "en": "Your user name is your id, and your password is your join code.",
    "ko": "Username에는 학번(ID)을, Password에는 참가 코드를 입력하세요.",
}
c.JupyterHub.template_vars = {
    "announcement_login": lambda user: announcement[Classroom.read(layout.CLASS_FILE).language]
}

c.JupyterHub.spawner_class = SandboxSpawner
c.Spawner.default_url = "/lab"
c.Spawner.env_keep = ["PATH"]
c.Spawner.disable_user_config = True
c.Spawner.start_timeout = hub_api.START_SECONDS
# Terminals outlive a restart of the hub.
c.JupyterHub.cleanup_servers = False
# After a reboot or setup --restart, reloading the page starts the server.
c.JupyterHub.implicit_spawn_seconds = 1

# setup logs participants out, stops their servers, and tries the editor with its own account.
scopes = ["delete:users", "delete:servers"]
scopes += [f"{name}!user={trial.ACCOUNT}" for name in ("admin:users", "servers", "access:servers")]
c.JupyterHub.services = [{"name": "setup", "api_token": layout.TOKEN_FILE.read_text()}]
c.JupyterHub.load_roles = [{"name": "setup", "scopes": scopes, "services": ["setup"]}]
