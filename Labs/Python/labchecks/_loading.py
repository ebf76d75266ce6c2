"""Imports an exercise from the sources that `lab` has sent, and locates errors in them."""

import os
import sys
import traceback
from collections.abc import Collection
from importlib.machinery import ModuleSpec
from types import ModuleType

from labchecks._exercise import Exercise
from labchecks._files import PRIVATE_FOLDER, FileAccess
from labkit._errors import MissingHandlerError

_RESERVED = {"checks", "provided", "programs", "labkit", "labbuild", "labchecks", "swift"}


class _Importer:
    """Runs the exercise's files as if they were in the current folder, which has the data files."""

    def __init__(self, sources: dict[str, str], access: FileAccess) -> None:
        self._sources = sources
        self._access = access
        self._folder = os.getcwd()

    def run(self, module: ModuleType, path: str) -> ModuleType:
        module.__file__ = os.path.join(self._folder, path)
        exec(compile(self._sources.get(path, ""), path, "exec"), vars(module))
        return module

    def find_spec(self, name: str, path: object, target: object = None) -> ModuleSpec | None:
        if name in _RESERVED | {"private_checks"}:
            return None
        for origin in (f"{name}.py", f"{PRIVATE_FOLDER}/{name}.py"):
            if origin in self._sources:
                return ModuleSpec(name, self, origin=origin)  # type: ignore[arg-type]
        return None

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        assert module.__spec__ and module.__spec__.origin
        self._access.use_module(module, module.__spec__.origin)
        self.run(module, module.__spec__.origin)


def load(name: str, sources: dict[str, str], access: FileAccess) -> Exercise:
    """Each file can import those before it, so public checks cannot depend on private ones."""
    package = name.replace("-", "")
    if package in sys.stdlib_module_names or package in _RESERVED:
        raise ValueError(f"there is already a module {package}. Give the exercise another name")

    importer = _Importer(sources, access)
    sys.meta_path.append(importer)

    def run(module_name: str, path: str) -> ModuleType:
        module = sys.modules[module_name] = ModuleType(module_name)
        return importer.run(module, path)

    run(package, "__init__.py")
    contract = run(f"{package}.contract", f"starter/python/src/{package}/contract.py")
    vars(sys.modules[package])["contract"] = contract
    run("provided", "provided.py")
    exercise = vars(run("checks", "checks.py")).get("exercise")
    if not isinstance(exercise, Exercise):
        raise ValueError('it needs a line such as: exercise = Exercise("Title")')
    # Students have only this part, so it must be valid by itself.
    exercise._manifest()
    exercise._declarations.is_private = True
    access.enter(is_private=True)
    run("private_checks", "private_checks.py")
    return exercise


def location(function: object) -> str:
    """The file and line at which a function is defined."""
    code = getattr(function, "__code__", None)
    return f"{code.co_filename}:{code.co_firstlineno}" if code else "checks.py"


def located(error: BaseException, paths: Collection[str], function: object) -> str:
    """The error at the author's innermost line, or else at the `function` that was called last."""
    places = [location(function)]
    places += [
        f"{frame.f_code.co_filename}:{line}"
        for frame, line in traceback.walk_tb(error.__traceback__)
        if frame.f_code.co_filename in paths
    ]
    message = str(error)
    if isinstance(error, SyntaxError) and error.filename in paths:
        places.append(f"{error.filename}:{error.lineno}")
        message = error.msg
    if isinstance(error, MissingHandlerError):
        message = f"the node needs the handler {error}"
    if isinstance(error, ModuleNotFoundError):
        message += ". A helper module is beside checks.py or in private/, and begins with a letter"
    if isinstance(error, FileNotFoundError) and isinstance(error.filename, str):
        message = f"the checks have no file {os.path.relpath(error.filename)}. "
        message += "Move it into data/, which students get, or into private/, and open it there"
    return f"{places[-1]}: {type(error).__name__}: {message[:400]}".removesuffix(": ")
