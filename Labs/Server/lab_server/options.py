"""The administrator's choices, which are kept from one run of setup to the next."""

import json
from dataclasses import asdict, dataclass

from . import layout


@dataclass(frozen=True)
class Options:
    host: str = "127.0.0.1"
    port: int = 8000
    # The limits per participant. Memory is in MiB.
    cores: int = 4
    memory: int = 2048
    processes: int = 512
    # The folder with swiftc; empty if participants have no Swift.
    swift: str = ""

    @staticmethod
    def read() -> "Options":
        if not layout.OPTIONS_FILE.exists():
            return Options()
        return Options(**json.loads(layout.OPTIONS_FILE.read_text(encoding="utf-8")))

    def write(self) -> None:
        layout.write_private(layout.OPTIONS_FILE, json.dumps(asdict(self)))

    @property
    def url(self) -> str:
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"http://{host}:{self.port}/"
