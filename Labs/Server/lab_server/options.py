"""The administrator's choices, which are kept from one run of setup to the next."""

import ipaddress
import json
from dataclasses import asdict, dataclass, field, replace

from . import layout


@dataclass(frozen=True)
class Options:
    host: str = "127.0.0.1"
    port: int = 8000
    # The limits per participant. Memory and disk are in MiB.
    cores: int = 4
    memory: int = 2048
    processes: int = 512
    # With 0, it depends on whether participants have Swift.
    disk: int = 0
    # The folder with swiftc; empty if participants have no Swift.
    swift: str = ""
    # The address in links; if empty, the one through which the participant started their server.
    public_url: str = ""
    # The exceptions in the participants' firewall.
    allowed_networks: list[str] = field(default_factory=list)
    proxy: str = ""
    # The class's folder; empty if lab serve is not a service.
    serve: str = ""
    serve_command: str = "lab serve --jobs 2"

    @staticmethod
    def read() -> "Options":
        if not layout.OPTIONS_FILE.exists():
            return Options()
        return Options(**json.loads(layout.OPTIONS_FILE.read_text(encoding="utf-8")))

    def write(self) -> None:
        layout.write_private(layout.OPTIONS_FILE, json.dumps(asdict(self)))

    @property
    def home_mib(self) -> int:
        return self.disk or (2048 if self.swift else 512)

    @property
    def url(self) -> str:
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"http://{host}:{self.port}/"

    @property
    def local_url(self) -> str:
        """Where this machine reaches the hub."""
        address = ipaddress.ip_address(self.host)
        if not address.is_unspecified:
            return self.url
        return replace(self, host="127.0.0.1" if address.version == 4 else "::1").url

    def withdraws_access(self, previous: "Options") -> bool:
        """Whether an exception in the previous firewall is gone."""
        before = {*previous.allowed_networks, previous.proxy}
        return not before <= {*self.allowed_networks, self.proxy, ""}
