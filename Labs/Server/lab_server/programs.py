"""Installs Debian's packages, JupyterHub, lab and these scripts."""

import filecmp
import json
import shutil
import subprocess
import tempfile
from pathlib import Path

from . import layout, network
from .classroom import Classroom
from .errors import SetupError, run

PACKAGES = [
    *("bubblewrap", "passt", "node-configurable-http-proxy", "python3-venv", "ca-certificates"),
    *("nftables", "e2fsprogs", "mount"),
    # What lab and the handouts use.
    *("bash-completion", "curl", "git", "kcat", "less", "procps"),
    *("python3-pytest", "tzdata"),
]
SCRIPTS = ["bashrc", "jupyterhub_config.py", "language_server.py", "start-course", "start-jupyter"]


def install_packages(classroom: Classroom) -> None:
    packages = PACKAGES + (["golang-go"] if "go" in classroom.weeks.values() else [])
    query = ["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package}\n", *packages]
    listed = subprocess.run(query, capture_output=True, text=True).stdout.splitlines()
    missing = [package for package in packages if f"installed {package}" not in listed]
    if not missing:
        return
    print("Installing Debian's packages:", *missing)
    # One unreachable repository must not stop packages that come from another.
    subprocess.run(["apt-get", "update", "-qq"])
    run(
        *("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "install", "-y", "-qq"),
        *("--no-install-recommends", *missing),
        failure="cannot install the packages. Check the network and apt's sources:",
    )


def install_jupyter(source: Path, classroom: Classroom) -> bool:
    """Installs JupyterHub and JupyterLab with their settings. Returns whether they changed."""
    wanted, installed = source / "requirements.txt", layout.VENV / "requirements.txt"
    is_new = not _is_same(wanted, installed)
    if is_new:
        print("Installing JupyterHub and JupyterLab")
        run("/usr/bin/python3", "-m", "venv", layout.VENV, failure="cannot create a venv:")
        # The lock file names every package, so pip must choose none.
        run(
            *(layout.VENV / "bin/pip", "install", "--no-cache-dir", "--no-deps"),
            *("--requirement", wanted),
            failure="cannot install JupyterHub. Check that this machine reaches PyPI:",
        )
        shutil.copyfile(wanted, installed)
    config = layout.VENV / "etc/jupyter/jupyter_server_config.py"
    is_changed = not _is_same(source / config.name, config)
    shutil.copyfile(source / config.name, config)
    _install_page(source, classroom)
    return is_new or is_changed


def _install_page(source: Path, classroom: Classroom) -> None:
    """Copies what JupyterLab's page loads: its settings, and the extension in workplace/."""
    extension = layout.VENV / "share/jupyter/labextensions/lab-workplace"
    extension.mkdir(exist_ok=True)
    for file in (source / "workplace").iterdir():
        shutil.copyfile(file, extension / file.name)
    config = layout.VENV / "etc/jupyter/labconfig"
    config.mkdir(exist_ok=True)
    shutil.copyfile(source / "page_config.json", config / "page_config.json")
    overrides = json.loads((source / "overrides.json").read_text(encoding="utf-8"))
    if classroom.language == "ko":
        overrides["@jupyterlab/translation-extension:plugin"] = {"locale": "ko_KR"}
    settings = layout.VENV / "share/jupyter/lab/settings"
    settings.mkdir(exist_ok=True)
    (settings / "overrides.json").write_text(json.dumps(overrides), encoding="utf-8")


def install_scripts(source: Path) -> bool:
    """Copies what the hub and the participants run. Returns whether anything changed."""
    modules = [path.relative_to(source) for path in source.glob("lab_server/*.py")]
    names = [*map(Path, SCRIPTS), *modules]
    changed = [name for name in names if not _is_same(source / name, layout.SCRIPTS / name)]
    (layout.SCRIPTS / "lab_server").mkdir(parents=True, exist_ok=True)
    for name in changed:
        shutil.copyfile(source / name, layout.SCRIPTS / name)
        (layout.SCRIPTS / name).chmod(0o644 if name.suffix else 0o755)
    (layout.SCRIPTS / "resolv.conf").write_text(f"nameserver {network.NAME_SERVER}\n")
    return bool(changed)


def install_lab(archive: Path) -> None:
    """Unpacks the student archive. The old lab is replaced only by one that runs."""
    with tempfile.TemporaryDirectory(dir=layout.PROGRAMS) as work:
        run(
            *("tar", "--extract", "--no-same-owner", "--file", archive, "--directory", work),
            failure=f"cannot unpack {archive}. Copy the folder again:",
        )
        new = Path(work, "lab")
        failure = "lab does not run here. Package it on a machine with the same processor type:"
        try:
            run(new / "bin/lab", "--version", failure=failure)
        except OSError as error:
            raise SetupError(f"{failure} {error.strerror}") from error
        if layout.LAB.exists():
            layout.LAB.rename(Path(work, "old"))
        new.rename(layout.LAB)


def _is_same(file: Path, copy: Path) -> bool:
    return copy.exists() and filecmp.cmp(file, copy, shallow=False)
