"""Finds the two shared libraries that `lab` puts into a course folder."""

import os
import sys
from importlib.machinery import ExtensionFileLoader, ModuleSpec
from types import ModuleType


def path_of(file_name: str) -> str:
    """A library beside the engine that `lab` named, or else in this package's course folder."""
    own = os.path.normpath(os.path.join(__file__, "../../../engine"))
    path = os.path.join(os.path.dirname(os.environ.get("LAB_ENGINE", "")) or own, file_name)
    if not os.path.exists(path):
        raise FileNotFoundError(f"{path} is missing. Run `lab test` once to restore it.")
    return path


def load_extension() -> ModuleType:
    """The module that is compiled from the folder `native`."""
    # Such a build lays its objects out differently, so loading the module would crash it.
    if "t" in sys.abiflags:
        raise ImportError(
            f"labkit cannot run on a free-threaded Python, such as {sys.executable}."
            " Use an ordinary build, whose name does not end in t."
        )
    loader = ExtensionFileLoader("_labkit", path_of("_labkit.abi3.so"))
    return loader.create_module(ModuleSpec(loader.name, loader, origin=loader.path))
