"""Runs the student's rewritten code, and sends `lab` a frame per recorded handler."""

import ast
import builtins
import os
import sys
import warnings
from contextlib import suppress
from dataclasses import replace
from importlib.machinery import ModuleSpec
from types import CodeType, ModuleType
from typing import Any
from zipimport import zipimporter

from labkit import _wire
from labkit._host import failure
from labkit._host.lines.expressions import HOOKS
from labkit._host.lines.recorder import Recorder, Row, joined
from labkit._host.lines.sites import Site
from labkit._host.lines.statements import Rewriter
from labkit._host.lines.writes import key_text, paths
from labkit._host.nodes import is_event
from labkit._host.program import Manifest, ProgramHost

_LINES = b"\x23"
_RETURNED, _RAISED, _FULL = range(3)
# The rows of all handlers together. The last handler may always have the maximum.
_ROW_BUDGET = 150_000
_MIN_ROWS = 300
_MAX_ROWS = 5_000
_MAX_WRITES = 2_000
# Once its frames have so many bytes, a process records only its last handler.
_MAX_BYTES = 16 << 20


class _RewrittenModules:
    """An importer that compiles the student's modules from their packed sources, with hooks."""

    def __init__(self, manifest: Manifest, sites: list[Site]) -> None:
        self._manifest = manifest
        self._sites = sites
        self._codes: dict[str, CodeType | None] = {}

    def code(self, name: str) -> CodeType | None:
        """None for a module that is not the student's, or that cannot take the hooks."""
        if name in self._manifest.modules and name not in self._codes:
            self._codes[name] = None
            sources: dict[str, list[str]] = __import__("__sources__").LINES
            stem = name.replace(".", "/")
            path = stem + ".py" if stem + ".py" in sources else stem + "/__init__.py"
            # Python limits how deeply blocks nest, and the hooks add one.
            with suppress(SyntaxError, RecursionError), warnings.catch_warnings():
                warnings.simplefilter("ignore")
                tree = ast.parse("\n".join(sources[path]))
                Rewriter(path, self._sites).rewrite(tree)
                file = self._manifest.root + path
                self._codes[name] = compile(ast.fix_missing_locations(tree), file, "exec")
        return self._codes.get(name)

    def find_spec(self, name: str, path: object, target: object = None) -> ModuleSpec | None:
        if not self.code(name):
            return None
        spec: Any = zipimporter(os.path.join(sys.argv[0], *name.split(".")[:-1])).find_spec(name)
        if spec:
            spec.loader = self
        return spec  # type: ignore[no-any-return]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        recorder: Recorder = vars(builtins)[HOOKS]
        # Only the first node that starts imports anything.
        was_on, recorder.is_on = recorder.is_on, False
        try:
            exec(self._codes[module.__name__] or "", vars(module))
        finally:
            recorder.is_on = was_on


class RecordingHost(ProgramHost):
    """Records the handlers from `first` to `last`, which count this process's from 1."""

    def __init__(self, manifest: Manifest, first: int, last: int) -> None:
        super().__init__(manifest)
        self._recorded = range(first, last + 1)
        self._count = 0
        self._bytes_sent = 0
        self._sites: list[Site] = []
        self._recorder = Recorder(self._sites, lambda: self._send(_FULL))
        self._rows_before_claims: int | None = None
        vars(builtins)[HOOKS] = self._recorder
        importer = _RewrittenModules(manifest, self._sites)
        sys.meta_path.insert(0, importer)
        # Otherwise each boot's process would compile them again.
        for name in manifest.modules if "LAB_FORKS" in os.environ else ():
            importer.code(name)

    def answer(self, operation: int, number: int, first: int, second: int, body: bytes) -> bool:
        self._count += is_event(operation)
        is_last = self._count == self._recorded[-1]
        has_room = self._bytes_sent < _MAX_BYTES or is_last
        if not (is_event(operation) and self._count in self._recorded and has_room):
            return super().answer(operation, number, first, second, body)
        share = max(_MIN_ROWS, min(_MAX_ROWS, _ROW_BUDGET // len(self._recorded)))
        self._recorder.restart(_MAX_ROWS if is_last else share)
        self._rows_before_claims = None
        has_succeeded = super().answer(operation, number, first, second, body)
        if self._recorder.is_on:
            self._recorder.is_on = False
            # `status` runs after every handler, and matters only if it raises.
            self._recorder.rows = self._recorder.rows[: self._rows_before_claims]
            self._send(_RETURNED, self._writes(self.nodes[number][0]))
        return has_succeeded

    def _start(self, number: int, body: bytes) -> None:
        super()._start(number, body)
        node, context, contract = self.nodes[number]

        def claims(claiming: Any) -> None:
            self._rows_before_claims = len(self._recorder.rows)
            contract.claims(claiming)

        self.nodes[number] = (node, context, replace(contract, claims=claims))

    def fail(self, error: BaseException) -> None:
        if self._recorder.is_on:
            self._recorder.is_on = False
            if not any(row.has_raised for row in self._recorder.rows[self._rows_before_claims :]):
                self._recorder.rows = self._recorder.rows[: self._rows_before_claims]
            self._send(_RAISED)
        super().fail(error)

    def _writes(self, node: object) -> list[bytes]:
        """The changes of the node's fields, in order; none if there are too many to list."""
        writes = self._recorder.writes
        if not 0 < len(writes) <= _MAX_WRITES:
            return []
        ways: dict[int, list[list[str]]] = {}
        for owner, keys in paths(node, {id(write.owner) for write, _ in writes}):
            ways.setdefault(owner, []).append(keys)
        positions = {id(row): position for position, row in enumerate(self._recorder.rows)}
        return [
            _wire.unsigned(positions[id(row)]) + _texts([*keys, key_text(write.owner, write.key)])
            for write, row in writes
            if id(row) in positions
            for keys in ways.get(id(write.owner), [])
        ]

    def _send(self, end: int, writes: list[bytes] | None = None) -> None:
        rows = self._recorder.rows
        used = {site: index for index, site in enumerate(dict.fromkeys(row.site for row in rows))}
        frame = (
            _LINES
            + bytes([end])
            + _counted([_site(self._sites[site]) for site in used])
            + _counted([_row(row, used[row.site], self._sites[row.site]) for row in rows])
            + _counted(writes or [])
        )
        self._bytes_sent += len(frame)
        failure.send(frame)


def _counted(parts: list[bytes]) -> bytes:
    return _wire.unsigned(len(parts)) + b"".join(parts)


def _texts(texts: list[str]) -> bytes:
    return _counted([_wire.raw(text.encode(errors="replace")) for text in texts])


def _site(site: Site) -> bytes:
    numbers = _wire.integer(site.line) + _wire.unsigned(site.indent) + bytes([site.kind])
    return _wire.text(site.path) + numbers + _texts(site.pieces)


def _row(row: Row, index: int, site: Site) -> bytes:
    values = [joined(row.values.get(slot, [])) for slot in site.order]
    head = _wire.unsigned(index) + _wire.unsigned(row.depth) + bytes([row.has_raised])
    return head + _texts([*values, row.result])
