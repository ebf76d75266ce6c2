"""Usage: python -m labbuild.versions FOLDER FILE...

Prints the places in the files that need a Python newer than 3.10, as JSON. It works on either side
of a release: a newer interpreter finds the features, and an older one recognises their errors.
"""

import ast
import io
import json
import re
import sys
import tokenize
import warnings
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

from labbuild.annotations import lazy_annotations
from labbuild.source import text

_OLDEST = 10
_MAX_NEEDS = 100
# By the minor release that added them.
_NAMES = {
    11: """typing.Self typing.Never typing.LiteralString typing.Required typing.NotRequired
        typing.TypeVarTuple typing.Unpack typing.assert_never typing.assert_type typing.reveal_type
        typing.dataclass_transform enum.StrEnum enum.ReprEnum enum.EnumType enum.member
        enum.nonmember enum.verify math.cbrt math.exp2 operator.call re.NOFLAG tomllib
        builtins.ExceptionGroup builtins.BaseExceptionGroup""",
    12: """typing.override typing.TypeAliasType itertools.batched math.sumprod
        collections.abc.Buffer""",
    13: "typing.ReadOnly typing.TypeIs typing.NoDefault copy.replace math.fma warnings.deprecated",
    14: """functools.Placeholder heapq.heapify_max heapq.heappop_max heapq.heappush_max
        heapq.heappushpop_max heapq.heapreplace_max operator.is_none operator.is_not_none
        annotationlib compression""",
}
_RELEASES = {name: minor for minor, names in _NAMES.items() for name in names.split()}
# What the line of a syntax error looks like if the syntax is only too new. The newest comes first.
_SYNTAX = [
    (15, r"^\s*lazy\s+(import|from)\s|[\[({]\s*\*\*?[\w.]+\s+for\s"),
    (14, r"""^\s*except\*?\s+[\w.]+\s*,\s*[\w.]|(?<![\w"'\\%])(t|rt|tr)["']"""),
    (13, r"^\s*(def|class|type)\s+\w+\s*\[[^\]]*="),
    (12, r"^\s*(def|class)\s+\w+\s*\[|^\s*type\s+\w+\s*[=\[]"),
    (11, r"^\s*except\s*\*|\w\[\s*\*\w|\*\w+\s*:\s*\*"),
]
_OPEN_F_STRING = r"""(?i)\b(?:f|rf|fr)(["'])(?:(?!\1).)*\{[^{}]*(?:\1|$)"""


class Need(NamedTuple):
    """A use of something that is new in Python 3.`minor`. `lab` words it."""

    line: int
    minor: int
    kind: str
    subject: str


def needs(source: str) -> list[Need]:
    """The uses of newer features in a module, in the order of their lines."""
    lines = source.split("\n")
    try:
        tree = ast.parse(source)
    except SyntaxError as error:
        return list(_of_error(error, lines))
    annotations = [
        Need(node.lineno, 14, "annotation", ast.unparse(node)[:60])
        for node in lazy_annotations(tree)
    ]
    aliases = {
        node.asname: node.name
        for node in ast.walk(tree)
        if isinstance(node, ast.alias) and node.asname
    }
    names = _names(tree, aliases)
    return sorted({*_syntax(source, lines), *_f_strings(source), *names, *annotations})


def _code(line: int, minor: int, lines: list[str]) -> Need:
    return Need(line, minor, "code", lines[line - 1].strip()[:60])


def _of_error(error: SyntaxError, lines: list[str]) -> Iterator[Need]:
    number = min(max(error.lineno or 1, 1), len(lines))
    line = lines[number - 1][:300]
    if error.msg.startswith("f-string") or re.search(_OPEN_F_STRING, line):
        found = Need(number, 12, "fString", "")
    else:
        minor = next((minor for minor, form in _SYNTAX if re.search(form, line)), _OLDEST)
        found = _code(number, minor, lines)
    if found.minor > sys.version_info.minor:
        yield found


def _syntax(source: str, lines: list[str]) -> Iterable[Need]:
    """The first statement that each older grammar refuses."""
    found = {}
    for minor in range(_OLDEST, sys.version_info.minor):
        try:
            ast.parse(source, feature_version=(3, minor))
        except SyntaxError as error:
            number = min(error.lineno or 1, len(lines))
            found[number] = _code(number, minor + 1, lines)
    return found.values()


def _f_strings(source: str) -> Iterator[Need]:
    """The grammar's older versions do not cover f-strings, so this looks at their tokens."""
    if sys.version_info < (3, 12):
        return
    quotes: list[str] = []
    for token in tokenize.generate_tokens(io.StringIO(source).readline):
        kind = tokenize.tok_name[token.type]
        if kind == "FSTRING_END":
            quotes.pop()
            continue
        # An f-string's own text is between braces only if the f-string is nested.
        around = quotes[:-1] if kind == "FSTRING_MIDDLE" else quotes
        if around and (
            kind == "COMMENT"
            or "\\" in token.string
            or any(quote in token.string for quote in around)
            or (kind == "NL" and any(len(quote) == 1 for quote in around))
        ):
            yield Need(token.start[0], 12, "fString", "")
        if kind == "FSTRING_START":
            quotes.append(token.string.lstrip("fFrR"))


def _names(scope: ast.AST, renamed: dict[str, str]) -> Iterator[Need]:
    for node in ast.iter_child_nodes(scope):
        names = []
        match node:
            # These are how code that also runs on older versions uses a newer name.
            case ast.Try() if any(isinstance(each, ast.ImportFrom) for each in node.body):
                continue
            case ast.If(test) if re.search("TYPE_CHECKING|version_info", ast.unparse(test)):
                continue
            case ast.Import(aliases):
                names = [alias.name.partition(".")[0] for alias in aliases]
            case ast.ImportFrom(str(module), aliases, 0):
                names = [module.partition(".")[0], *(f"{module}.{each.name}" for each in aliases)]
            case ast.Attribute(ast.Name(owner), name):
                names = [f"{renamed.get(owner, owner)}.{name}"]
            case ast.Name(name):
                names = [f"builtins.{name}"]
        for each in _RELEASES.keys() & names:
            yield Need(getattr(node, "lineno", 1), _RELEASES[each], "code", each)
        yield from _names(node, renamed)


def needs_of_files(folder: Path, paths: Iterable[str]) -> list[dict[str, object]]:
    """The needs of some files for JSON, those of the newest release first."""
    found: list[tuple[str, Need]] = []
    for path in paths:
        try:
            found += [(path, need) for need in needs(text(folder / path))]
        except (SyntaxError, ValueError, RecursionError, MemoryError, tokenize.TokenError):
            continue  # The build reports a file that cannot be read.
    found.sort(key=lambda each: -each[1].minor)
    return [{"path": path, **need._asdict()} for path, need in found[:_MAX_NEEDS]]


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    print(json.dumps(needs_of_files(Path(sys.argv[1]), sys.argv[2:])))
