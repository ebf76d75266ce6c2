"""Writes the types of a JSON Schema as a Go package, formatted as gofmt would."""

import re
from collections import defaultdict

from labschema.schema import Schema

_ATOMS = {"integer": "int", "number": "float64", "boolean": "bool", "string": "string"}
_FORMATS = {"node-id": "labkit.NodeID", "uint64": "uint64", "int64": "int"}
# The methods that put a type into one of labkit's interfaces.
_MARKERS = {"request": "IsRequest", "reply": "IsReply", "output": "IsOutput"}


def exported(name: str) -> str:
    """Go's name for a field or a member of an enum: "commit_index" is "CommitIndex"."""
    words = name.lower().split("_") if name.isupper() else name.split("_")
    return "".join("ID" if word == "id" else word[:1].upper() + word[1:] for word in words)


def _comment(name: str, schema: Schema) -> list[str]:
    text = re.sub(r"\bNone\b", "nil", schema.get("description", ""))
    for field in schema.get("properties", ()):
        text = re.sub(rf"`{field}\b", "`" + exported(field), text)
    text = re.sub(r"`[A-Z]+(_[A-Z]+)+`", lambda constant: exported(constant[0][1:-1]), text)
    lines = f"{name}: {text}".replace("`", "").splitlines() if text else []
    return [f"// {line.strip()}".rstrip() for line in lines]


def _cases(union: Schema) -> list[str]:
    return [name for case in union["oneOf"] for name in case["properties"]]


class _Package:
    def __init__(self) -> None:
        # By type, the marker methods of the interfaces that it belongs to.
        self.methods: dict[str, set[str]] = defaultdict(set)
        self.unions: dict[str, list[str]] = {}

    def type_of(self, schema: Schema) -> str:
        if "$ref" in schema:
            return str(schema["$ref"].rpartition("/")[2])
        if "anyOf" in schema:
            inner = self.type_of(schema["anyOf"][0])
            has_none = inner in ("labkit.NodeID", "any", *self.unions)
            return inner if has_none else "*" + inner
        if "oneOf" in schema:
            name = exported(schema["title"])
            self.unions[name] = _cases(schema)
            self.mark(schema, "is" + name)
            return name
        if "propertyNames" in schema:
            return self._map(schema["propertyNames"], schema["additionalProperties"])
        if schema.get("format") == "map":
            return self._map(**schema["items"]["properties"])
        if "items" in schema:
            return "[]" + self.type_of(schema["items"])
        if "contentEncoding" in schema:
            return "[]byte"
        return _FORMATS.get(schema.get("format", "")) or _ATOMS.get(schema.get("type", ""), "any")

    def _map(self, key: Schema, value: Schema) -> str:
        return f"map[{self.type_of(key)}]{self.type_of(value)}"

    def mark(self, union: Schema, method: str) -> None:
        for name in _cases(union):
            self.methods[name].add(method)

    def record(self, name: str, schema: Schema) -> list[str]:
        fields = [
            (exported(k), self.type_of(field), k) for k, field in schema["properties"].items()
        ]
        if not fields:
            return [f"type {name} struct{{}}"]
        name_width = max(len(field[0]) for field in fields)
        type_width = max(len(field[1]) for field in fields)
        rows = [f'\t{n:{name_width}} {t:{type_width}} `json:"{key}"`' for n, t, key in fields]
        return [f"type {name} struct {{", *rows, "}"]


def _enumeration(name: str, members: list[str]) -> list[str]:
    first, *others = [name + exported(member) for member in members]
    names = ", ".join(f'"{member}"' for member in members)
    return [
        f"type {name} int",
        "",
        "const (",
        f"\t{first} {name} = iota",
        *(f"\t{other}" for other in others),
        ")",
        "",
        "// Names implements labkit.Enum.",
        f"func ({name}) Names() []string {{ return []string{{{names}}} }}",
        "",
        f"func (value {name}) String() string {{ return value.Names()[value] }}",
    ]


def text(schema: Schema) -> str:
    """The file with all types of a unit."""
    package = _Package()
    for program in schema["properties"].values():
        for part, union in program["properties"].items():
            if part in _MARKERS:
                package.mark(union, _MARKERS[part])
    declarations = {
        name: _comment(name, each)
        + (_enumeration(name, each["enum"]) if "enum" in each else package.record(name, each))
        for name, each in schema["$defs"].items()
    }
    blocks = []
    for name, lines in declarations.items():
        blocks.append("\n".join(lines))
        blocks += [f"func ({name}) {method}() {{}}" for method in sorted(package.methods[name])]
    for name, cases in package.unions.items():
        shared = set.intersection(*(package.methods[case] for case in cases))
        methods = [f"\t{m}()" for m in sorted(shared) if m in (*_MARKERS.values(), "is" + name)]
        comment = f"// {name} is one of: {', '.join(cases)}."
        blocks.append("\n".join([comment, f"type {name} interface {{", *methods, "}"]))
    uses_library = any("labkit.NodeID" in block for block in blocks)
    head = [
        "// Code generated by lab from the contract. DO NOT EDIT.",
        "// Package contract has the types that your nodes exchange with lab.\npackage contract",
        *(['import "labkit"'] if uses_library else []),
    ]
    return "\n\n".join(head + blocks) + "\n"
