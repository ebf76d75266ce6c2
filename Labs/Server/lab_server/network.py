"""A participant's private network, and the firewall inside it.

The rules are loaded into each new network namespace, and the participant's program starts only if
that succeeds. So they do not depend on this machine's firewall. The participant cannot change them,
because bubblewrap then enters a nested user namespace, which has no rights over that network.
"""

import ipaddress
import socket
from dataclasses import dataclass
from urllib.parse import urlsplit

from . import layout
from .classroom import Classroom
from .options import Options

# Link-local addresses hide no machine that a participant may need, including this one.
OWN_ADDRESS, GATEWAY, NAME_SERVER = "169.254.2.1", "169.254.2.2", "169.254.2.3"

DENIED = [
    # Link-local, where most clouds have their metadata service.
    "169.254.0.0/16",
    # Private networks, and the ranges that providers use as such.
    *("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"),
    *("100.64.0.0/10", "192.0.0.0/24", "198.18.0.0/15"),
    # Azure's host agent, which has a public address.
    "168.63.129.16",
    # This machine, multicast, and reserved addresses.
    *("0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/3"),
]
LOAD_RULES = '/usr/sbin/nft "$1" && shift && exec "$@"; echo The firewall did not load. >&2; exit 1'


def endpoints(url: str) -> set[tuple[ipaddress.IPv4Address, int]]:
    """A URL's addresses, each with the port. There are none if its name does not resolve."""
    parts = urlsplit(url)
    if not parts.hostname:
        return set()
    port = parts.port or (443 if parts.scheme == "https" else 80)
    try:
        found = socket.getaddrinfo(parts.hostname, port, socket.AF_INET)
    except (OSError, UnicodeError):
        return set()
    return {(ipaddress.IPv4Address(entry[4][0]), port) for entry in found}


@dataclass(frozen=True)
class Network:
    classroom: Classroom
    options: Options

    def command(self, port: int | None = None) -> list[str]:
        """The words before a program that is to run in this network."""
        services = sorted(endpoints(self.classroom.join_url) | endpoints(self.options.proxy))
        # The only ports of this machine's loopback interface that the private one has too.
        shared = {layout.HUB_API_PORT, *(number for host, number in services if host.is_loopback)}
        rules = self._rules([(host, number) for host, number in services if not host.is_loopback])
        return [
            *("pasta", "--quiet", "--config-net", "--ipv4-only", "--no-map-gw"),
            *("--address", OWN_ADDRESS, "--netmask", "24", "--gateway", GATEWAY),
            *("--dns-forward", NAME_SERVER, "--udp-ports", "none", "--udp-ns", "none"),
            *("--tcp-ports", f"127.0.0.1/{port}" if port else "none"),
            *("--tcp-ns", ",".join(map(str, shared)), "--"),
            *("/usr/bin/sh", "-c", LOAD_RULES, "sh", rules),
        ]

    def environment(self) -> dict[str, str]:
        proxy = self.options.proxy
        if not proxy:
            return {}
        direct = f"localhost,127.0.0.1,{self.classroom.join_address[0]}"
        variables = {"http_proxy": proxy, "https_proxy": proxy, "no_proxy": direct}
        return variables | {name.upper(): value for name, value in variables.items()}

    def _rules(self, services: list[tuple[ipaddress.IPv4Address, int]]) -> str:
        output = [
            "type filter hook output priority filter",
            "oif lo accept",
            f"ip daddr {NAME_SERVER} udp dport 53 accept",
            f"ip daddr {NAME_SERVER} tcp dport 53 accept",
            *(f"ip daddr {host} tcp dport {port} accept" for host, port in services),
            *(f"ip daddr {network} accept" for network in self.options.allowed_networks),
            f"ip daddr {{ {', '.join(DENIED)} }} goto deny",
            "meta nfproto ipv6 goto deny",
        ]
        # With a reset, a connection fails at once.
        deny = "chain deny { reject with tcp reset; reject; }"
        return f"table inet lab {{ {deny}; chain output {{ {'; '.join(output)}; }}; }}"
