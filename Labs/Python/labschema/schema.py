"""Turns the formats of contracts into a JSON Schema.

Keywords that begin with `x-` give the binary format, so that the bridge can convert with the schema
alone. `lab read languages` lists them.
"""

import inspect
import sys
from collections.abc import Mapping
from typing import Any

from labkit import _wire
from labkit._schema.declarations import members
from labkit._schema.formats import Format
from labkit.exercise import ExerciseNode
from labkit.raft import Replica
from labkit.raft._node import LogNode

Schema = dict[str, Any]

_NODE: Schema = {"type": "string", "format": "node-id", "pattern": "^n([1-9]|[1-5][0-9]|6[0-4])$"}
_ATOMS: dict[str, Schema] = {
    "integer": {"type": "integer"},
    "unsigned": {"type": "string", "format": "uint64", "pattern": "^[0-9]+$"},
    "float": {"type": "number"},
    "bool": {"type": "boolean"},
    "text": {"type": "string"},
    "bytes": {"type": "string", "contentEncoding": "base64"},
    "any": {},
    "node": _NODE,
    "node_or_zero": {"anyOf": [_NODE, {"type": "null"}], "x-wire": "zero"},
}
# The types that can be the keys of a JSON object.
_KEYS: dict[str, Schema] = {
    "integer": {"type": "string", "format": "int64", "pattern": "^-?[0-9]+$"},
    "text": _ATOMS["text"],
    "node": _NODE,
}


def _object(properties: dict[str, Schema]) -> Schema:
    required = [name for name, schema in properties.items() if "anyOf" not in schema]
    return {
        "type": "object",
        "properties": properties,
        "required": required,
        "additionalProperties": False,
    }


def _union_name(kinds: list[type]) -> str:
    """Its alias beside the first case, or else a name made of its cases."""
    for name, value in vars(sys.modules[kinds[0].__module__]).items():
        if len(kinds) > 1 and set(kinds) == {m for m in members(value) if isinstance(m, type)}:
            return name
    return "Or".join(kind.__name__ for kind in kinds)


class _Definitions:
    """Collects the named types of the formats that it converts."""

    def __init__(self) -> None:
        self.schemas: dict[str, Schema] = {}

    def of_part(self, part: str, form: Format) -> Schema:
        """Every value but a status has its type's name, even if there is only one type."""
        if form.shape[:1] == ("record",) and part != "status":
            return {"oneOf": [self._case(form.shape[1], b"", form)]}
        return self.of(form)

    def of(self, form: Format) -> Schema:
        """The schema of one format."""
        match form.shape:
            case (atom,):
                return _ATOMS[atom]
            case ("optional", inner):
                return {"anyOf": [self.of(inner), {"type": "null"}]}
            case ("framed", inner):
                return self.of(inner) | {"x-framed": True}
            case ("sequence", element, is_terminated):
                layout = {"x-wire": "terminated"} if is_terminated else {}
                return {"type": "array", "items": self.of(element)} | layout
            case ("mapping", key, value):
                return self._mapping(key, value)
            case ("enumeration", kind):
                names = [member.name for member in kind]
                return self._define(kind, {"enum": names, "x-values": [m.value for m in kind]})
            case ("record", kind, fields):
                properties = {name: self.of(field) for name, field in fields.items()}
                return self._define(kind, _object(properties))
            case ("union", cases):
                options = [
                    self._case(
                        kind, _wire.text(tag) if isinstance(tag, str) else bytes([tag]), case
                    )
                    for kind, (tag, case) in cases.items()
                ]
                return {"title": _union_name(list(cases)), "oneOf": options}
        raise TypeError(f"{form.name} has no JSON form")

    def _mapping(self, key: Format, value: Format) -> Schema:
        if names := _KEYS.get(key.shape[0]):
            return {
                "type": "object",
                "propertyNames": names,
                "additionalProperties": self.of(value),
            }
        pair = _object({"key": self.of(key), "value": self.of(value)})
        return {"type": "array", "items": pair, "format": "map"}

    def _case(self, kind: type, tag: bytes, form: Format) -> Schema:
        return _object({kind.__name__: self.of(form)}) | {"x-tag": list(tag)}

    def _define(self, kind: type, schema: Schema) -> Schema:
        name, text = kind.__name__, inspect.cleandoc(kind.__doc__ or "")
        # A dataclass without a docstring gets its signature as one.
        if text and not text.startswith(name + "("):
            schema = {"description": text} | schema
        if self.schemas.setdefault(name, schema) != schema:
            raise TypeError(f"the contract has two types that are named {name}")
        return {"$ref": "#/$defs/" + name}


def schema_of(programs: Mapping[str, Any]) -> Schema:
    """One document for the node classes of a unit, by the names of their programs."""
    definitions = _Definitions()
    listed = {}
    for name, node in programs.items():
        codecs = node._contract.codecs.items()
        parts = {part: definitions.of_part(part, codec.format) for part, codec in codecs}
        traits = {
            "x-exercise": issubclass(node, ExerciseNode),
            "x-log": issubclass(node, LogNode),
            "x-compacts": issubclass(node, Replica),
        }
        listed[name] = {"properties": parts} | {key: True for key, holds in traits.items() if holds}
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "description": "By program, the JSON forms of its values. See: lab read json-protocol",
        "properties": listed,
        "$defs": definitions.schemas,
    }
