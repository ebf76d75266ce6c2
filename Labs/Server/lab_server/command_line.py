"""The command line of setup."""

import argparse
import ipaddress
import os
import re
import shlex
from collections.abc import Callable
from pathlib import Path
from typing import Any

from .options import Options


def number(low: int, high: int) -> Callable[[str], int]:
    def parse(text: str) -> int:
        if not (text.isdecimal() and low <= int(text) <= high):
            raise argparse.ArgumentTypeError(f"write a number from {low} to {high}")
        return int(text)

    return parse


def address(text: str) -> str:
    return str(ipaddress.ip_address(text))


def networks(text: str) -> list[str]:
    try:
        return [str(ipaddress.IPv4Network(word)) for word in text.replace(",", " ").split()]
    except ValueError as error:
        raise argparse.ArgumentTypeError(
            f"{error}. Write an IPv4 address or network, such as 10.1.2.0/24"
        ) from error


def origin(text: str) -> str:
    if not text:
        return ""
    form = r"(https?://(?:[a-z0-9][a-z0-9.-]*|\[[0-9a-f:]+\]))(?::([0-9]{1,5}))?/?"
    match = re.fullmatch(form, text.lower())
    if not match or not 1 <= int(match[2] or 80) <= 65535:
        raise argparse.ArgumentTypeError(
            "write http://HOST or https://HOST, with a port if needed, and no path or password"
        )
    return match[0].rstrip("/")


def public_url(text: str) -> str:
    """Without a default port, because lab compares it with a browser's Origin header."""
    url = origin(text)
    return url.removesuffix(":443" if url.startswith("https:") else ":80")


def proxy(text: str) -> str:
    url = origin(text)
    # Programs disagree on a proxy's default port.
    if url and not re.search(":[0-9]+$", url):
        raise argparse.ArgumentTypeError("add the port, as in http://proxy.example.edu:3128")
    return url


def folder(text: str) -> str:
    # The setup script has left the administrator's folder.
    return str(Path(os.environ.get("OLDPWD", ""), text).resolve()) if text else ""


def serve_command(text: str) -> str:
    words = shlex.split(text)
    if words[1:2] != ["serve"]:
        raise argparse.ArgumentTypeError("write it like 'lab serve --jobs 4'")
    names = {word.partition("=")[0] for word in words}
    if "--port" in names:
        raise argparse.ArgumentTypeError("the port comes from lab package --join-url")
    # The service would repeat these every few seconds.
    if once := names & {"--hand-out", "--new-code", "--new-addresses"}:
        raise argparse.ArgumentTypeError(f"{min(once)} starts no server. Run it in a terminal")
    return text


def parse(description: str | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="setup", description=description)
    add, default = parser.add_argument, Options()
    add("--host", type=address, help=f"the address to listen on ({default.host}); 0.0.0.0 is all")
    add("--port", type=number(1, 65535), help=f"the port to listen on ({default.port})")
    add("--cores", type=number(1, 1024), help=f"cores per participant ({default.cores})")
    add("--memory", type=number(512, 2**20), help=f"MiB per participant ({default.memory})")
    add("--disk", type=number(128, 2**20), help="MiB per home (512, or 2048 with Swift)")
    add(
        "--processes",
        type=number(128, 2**16),
        help=f"processes and threads per participant ({default.processes})",
    )
    add("--swift", metavar="FOLDER", help="the folder with swiftc, if it is not on root's PATH")
    add("--public-url", type=public_url, metavar="URL", help="the address that browsers use")
    add(
        "--allow-network",
        dest="allowed_networks",
        type=networks,
        action="extend",
        metavar="NETWORKS",
        help="all private networks that participants may reach, such as 10.1.2.0/24,10.3.0.7",
    )
    add("--proxy", type=proxy, metavar="URL", help="the HTTP proxy for participants' programs")
    add("--serve", type=folder, metavar="FOLDER", help="run lab serve there, as a service")
    add(
        "--serve-command",
        type=serve_command,
        metavar="COMMAND",
        help=f"what that service runs ({default.serve_command})",
    )
    add("--restart", metavar="ID", help="end one participant's editor and programs; keep the work")
    add("--remove", action="store_true", help="remove the services and the accounts; keep the work")
    arguments = parser.parse_args()
    if arguments.restart is not None and len(chosen(arguments)) > 1:
        parser.error("--restart takes no other option")
    return arguments


def chosen(arguments: argparse.Namespace) -> dict[str, Any]:
    """The options that are on the command line."""
    return {name: value for name, value in vars(arguments).items() if value not in (None, False)}
