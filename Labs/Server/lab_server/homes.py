"""Each home is a file system of its own, so that a full one affects nobody else.

Its image file is allocated whole, so it never needs more of the machine's disk than it has.
"""

import contextlib
import os
import shutil
from collections.abc import Iterable
from pathlib import Path

from . import layout
from .errors import SetupError, run
from .layout import MIB

# What the homes must leave free, for the hand-ins and the logs.
RESERVE_MIB = 1024


def _image(name: str) -> Path:
    return layout.HOME_IMAGES / f"{name}.img"


def must_move(name: str, mib: int) -> bool:
    """Whether a home needs a new image: it has none, as after setup --remove, or a smaller one."""
    image = _image(name)
    if image.exists():
        return image.stat().st_size < mib * MIB
    return (layout.HOMES / name).exists()


def require_space(names: Iterable[str], mib: int) -> None:
    sizes = [image.stat().st_size // MIB if image.exists() else 0 for image in map(_image, names)]
    needed = sum(max(0, mib - size) for size in sizes)
    free = shutil.disk_usage(layout.HOMES).free // MIB
    if needed + RESERVE_MIB > free:
        raise SetupError(
            f"homes of {mib} MiB need another {needed} MiB in {layout.HOMES}, and the hand-ins"
            f" {RESERVE_MIB} MiB, but {free} MiB are free. Make room, or choose a smaller --disk."
        )


def ensure(name: str, mib: int) -> None:
    """Gives a home an image of at least this size, and mounts it. Its files move into a new one."""
    home, image = layout.HOMES / name, _image(name)
    if must_move(name, mib):
        release(name)
    if not image.exists():
        home.mkdir(mode=0o700, exist_ok=True)
        _create(image, home, mib)
        shutil.rmtree(home)
    mount(name)
    with contextlib.suppress(OSError):
        (home / "lost+found").rmdir()


def mount(name: str) -> None:
    """Mounts a home, unless it is mounted."""
    home = layout.HOMES / name
    home.mkdir(mode=0o700, exist_ok=True)
    if not home.is_mount():
        options = "loop,nosuid,nodev"
        run("mount", "--options", options, _image(name), home, failure=f"cannot mount {home}:")


def release(name: str) -> None:
    """Turns a home into a plain folder with the same files, and deletes its image."""
    home, image = layout.HOMES / name, _image(name)
    if not image.exists():
        return
    mount(name)
    copy = layout.HOME_IMAGES / f"{name}.copy"
    shutil.rmtree(copy, ignore_errors=True)
    run("cp", "--archive", home, copy, failure=f"cannot copy {home} out of its image:")
    run("umount", "--lazy", home, failure=f"cannot unmount {home}:")
    shutil.rmtree(home)
    copy.rename(home)
    image.unlink()


def _create(image: Path, contents: Path, mib: int) -> None:
    layout.HOME_IMAGES.mkdir(mode=0o700, exist_ok=True)
    draft = image.with_suffix(".draft")
    draft.unlink(missing_ok=True)
    try:
        with draft.open("wb") as file:
            os.posix_fallocate(file.fileno(), 0, mib * MIB)
        # Discarding or zeroing blocks would give their space back to the machine's disk.
        run(
            *("mkfs.ext4", "-q", "-m", "0", "-E", "nodiscard,assume_storage_prezeroed=1"),
            *("-d", contents, draft),
            failure=f"cannot put {contents} into {mib} MiB. Choose a larger --disk:",
        )
        draft.rename(image)
    finally:
        draft.unlink(missing_ok=True)
