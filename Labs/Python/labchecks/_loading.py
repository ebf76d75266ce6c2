"""Imports an exercise from the sources that `lab` has sent, and locates errors in them."""

import sys
import traceback
from collections.abc import Collection
from types import ModuleType

from labchecks._exercise import Exercise
from labkit._errors import MissingHandlerError

_RESERVED = {"checks", "provided", "programs", "labkit", "labbuild", "labchecks", "swift"}


def load(name: str, sources: dict[str, str]) -> Exercise:
    """Each file can import those before it, so public checks cannot depend on private ones."""
    package = name.replace("-", "")
    if package in sys.stdlib_module_names or package in _RESERVED:
        raise ValueError(f"there is already a module {package}. Give the exercise another name")

    def run(module_name: str, path: str) -> ModuleType:
        module = sys.modules[module_name] = ModuleType(module_name)
        exec(compile(sources.get(path, ""), path, "exec"), vars(module))
        return module

    run(package, "__init__.py")
    contract = run(f"{package}.contract", f"starter/python/src/{package}/contract.py")
    vars(sys.modules[package])["contract"] = contract
    run("provided", "provided.py")
    exercise = vars(run("checks", "checks.py")).get("exercise")
    if not isinstance(exercise, Exercise):
        raise ValueError('it needs a line such as: exercise = Exercise("Title")')
    # Students have only this part, so it must be valid by itself.
    exercise._manifest()
    exercise._is_private = True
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
        message += ". Of the exercise's files, import only contract.py, provided.py and checks.py"
    return f"{places[-1]}: {type(error).__name__}: {message[:400]}".removesuffix(": ")
