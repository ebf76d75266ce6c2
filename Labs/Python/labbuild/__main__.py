"""Usage: python -m labbuild SOURCE_FOLDER OUTPUT FILE...

Each FILE is a path in SOURCE_FOLDER, unless replacements/src beside OUTPUT has a file to use in its
place. It prints errors, warnings and uses of newer Python as JSON.
Without errors, it writes OUTPUT, a zip archive that this interpreter can run.
"""

import ast
import json
import marshal
import sys
import warnings
import zipfile
from importlib.machinery import SourceFileLoader
from importlib.util import MAGIC_NUMBER
from pathlib import Path, PurePath
from types import CodeType

from labbuild import entry_point
from labbuild.aliases import possible_shared_stores
from labbuild.checks import Finding, findings, imports
from labbuild.outlines import outlines
from labbuild.slips import slips
from labbuild.source import read, text
from labbuild.typos import typos
from labbuild.versions import needs_of_files

_ENTRY_POINT = "programs.py"
# Imported once before the first fork, instead of at every start of a node. The list is fixed,
# because importing some other modules has side effects.
_PRELOADED = {
    *("__future__", "bisect", "copy", "hashlib", "heapq", "json", "logging", "math", "pickle"),
    *("pprint", "statistics", "string", "zlib"),
}
# labkit's other modules are the weeks' contracts, whose codecs are built when they are imported.
_NOT_PRELOADED = ("labkit._", "labkit.project", "labkit.testing")


def _labkit() -> dict[str, CodeType | None]:
    folder = Path(__file__).parent.parent
    return {
        str(file.relative_to(folder)): SourceFileLoader("", str(file)).get_code("")
        for file in sorted(folder.glob("labkit/**/*.py"))
    }


def _entry_modules(root: Path, trees: dict[str, ast.Module]) -> dict[str, CodeType]:
    """The main module, and one per program."""
    programs = dict.fromkeys(entry_point.programs(trees[_ENTRY_POINT]), _ENTRY_POINT[:-3])
    codes = {}
    for index, (name, tree) in enumerate(entry_point.split(trees[_ENTRY_POINT]).items()):
        programs[name] = f"__program{index}__"
        codes[programs[name] + ".py"] = compile(tree, root / _ENTRY_POINT, "exec")
    return codes | {"__main__.py": _main_module(root, trees, programs)}


def _main_module(root: Path, trees: dict[str, ast.Module], programs: dict[str, str]) -> CodeType:
    modules = [path[:-3].replace("/", ".").removesuffix(".__init__") for path in trees]
    modules.remove(_ENTRY_POINT[:-3])
    used = {module for tree in trees.values() for _, module in imports(tree)}
    weeks = {name for name in used if name.startswith("labkit.")}
    preloaded = used & _PRELOADED | {name for name in weeks if not name.startswith(_NOT_PRELOADED)}
    manifest = (
        f"{root}/",
        programs,
        modules,
        sorted(preloaded),
        outlines(trees.values()),
        possible_shared_stores(trees),
    )
    source = f"from labkit._host.main import Manifest, main\nmain(Manifest{manifest!r})"
    return compile(source, "<main>", "exec")


def _sources_module(files: dict[str, Path]) -> CodeType:
    """The sources' lines, for tracebacks."""
    lines = {path: text(file).split("\n") for path, file in files.items()}
    return compile(f"LINES = {lines!a}", "<sources>", "exec")


def _write(output: str, codes: dict[str, CodeType | None]) -> None:
    folders = {str(folder) for path in codes for folder in PurePath(path).parents} - {"."}
    with zipfile.ZipFile(output, "w") as archive:
        # A package without `__init__.py` is found by its folder's entry.
        for folder in sorted(folders):
            archive.writestr(zipfile.ZipInfo(folder + "/"), b"")
        for path, code in codes.items():
            archive.writestr(
                zipfile.ZipInfo(path + "c"), MAGIC_NUMBER + bytes(12) + marshal.dumps(code)
            )


def _located(finding: Finding, root: Path) -> Finding:
    """Tells a module that lies beside the student's package from a third party's."""
    for name in (f"{finding.subject}.py", finding.subject) if finding.kind == "import" else ():
        if (root / name).exists():
            return Finding(finding.line, "misplaced", name)
    return finding


def main(source_folder: str, output: str, *paths: str) -> None:
    """Checks and packs the files."""
    warnings.simplefilter("ignore")
    root = Path(source_folder)
    trees: dict[str, ast.Module] = {}
    codes: dict[str, CodeType | None] = {}
    errors: list[dict[str, object]] = []
    replacements = Path(output).parent / "replacements/src"
    replaced = {path for path in paths if (replacements / path).exists()}
    files = {path: (replacements if path in replaced else root) / path for path in paths}
    for path, file in files.items():
        try:
            tree = trees[path] = ast.parse(read(file))
            codes[path] = compile(tree, root / path, "exec")
            found = [_located(finding, root) for finding in findings(tree, paths)]
            if path == _ENTRY_POINT and not entry_point.programs(tree):
                found.append(Finding(1, "entryPoint", "PROGRAMS"))
        except SyntaxError as error:
            found = [Finding(error.lineno or 1, "syntax", f"{type(error).__name__}: {error.msg}")]
        except (ValueError, RecursionError, MemoryError) as error:
            found = [Finding(1, "syntax", f"{type(error).__name__}: {error}")]
        errors += [{"path": path, **finding._asdict()} for finding in found]
    if not errors:
        own = _entry_modules(root, trees) | {"__sources__.py": _sources_module(files)}
        _write(output, codes | _labkit() | own)
    report = {
        "errors": errors[:20],
        "typos": [typo._asdict() for typo in typos(trees)],
        "slips": [{"path": path, **slip._asdict()} for path, slip in slips(trees)][:20],
        "needs": needs_of_files(root, [path for path in paths if path not in replaced]),
    }
    print(json.dumps(report))


if __name__ == "__main__":
    main(*sys.argv[1:])
