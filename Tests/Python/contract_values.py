"""Random values of a starter's contracts, and a check of their JSON against the schema.

`contract_values.py generate SOURCE_FOLDER SEED` prints the schema, and then a line per value with
its program, its part of the contract, and its bytes as Python's own codec writes them.
`contract_values.py validate SCHEMA_FILE VALUES_FILE` fails unless every value fits the schema.
"""

import json
import random
import sys
from pathlib import Path

import jsonschema

from labkit._schema import formats
from labkit.exercise import ExerciseNode
from labkit.exercise._node import Codecs
from labschema.__main__ import node_classes
from labschema.schema import schema_of

VALUES_PER_PART = 100
ATOMS = {
    "integer": lambda: random.choice([0, -1, 2**63 - 1, -(2**63), random.randint(-999, 999)]),
    "unsigned": lambda: random.choice([0, 2**64 - 1, random.getrandbits(64)]),
    "float": lambda: random.choice([0.0, 1e300, 5e-324, 3.0, random.uniform(-9, 9)]),
    "bool": lambda: random.random() < 0.5,
    "text": lambda: "".join(random.choices('a"\\/\n\0\x1f é한😀', k=random.randint(0, 6))),
    "bytes": lambda: random.randbytes(random.randint(0, 7)),
    "any": lambda: random.choice([b"null", b'{"Entry":{"a":[1,2.5]}}', b'"text"']),
    "node": lambda: f"n{random.randint(1, 64)}",
    "node_or_zero": lambda: random.choice([None, ATOMS["node"]()]),
}


def value_of(form):
    count = random.randint(0, 3)
    match form.shape:
        case (atom,):
            return ATOMS[atom]()
        case ("optional", inner):
            return value_of(inner) if count else None
        case ("framed", inner):
            return value_of(inner)
        case ("sequence", element, _):
            return tuple(value_of(element) for _ in range(count))
        case ("mapping", key, value):
            return {value_of(key): value_of(value) for _ in range(count)}
        case ("enumeration", kind):
            return random.choice(list(kind))
        case ("record", kind, fields):
            return kind(*map(value_of, fields.values()))
        case ("union", cases):
            return value_of(random.choice(list(cases.values()))[1])
    raise TypeError(form.name)


def generate(source_folder, seed):
    random.seed(seed)
    programs = node_classes(source_folder)
    print(json.dumps(schema_of(programs)))
    for program, node in programs.items():
        for part, codec in node._contract.codecs.items():
            writer = codec
            if issubclass(node, ExerciseNode):
                # As in the process of the checks, a field of type Any is bytes.
                writer = getattr(Codecs(node._declaration, formats.BYTES), part)
            for _ in range(VALUES_PER_PART):
                print(json.dumps([program, part, list(writer.write(value_of(codec.format)))]))


def validate(schema_file, values_file):
    schema = json.loads(Path(schema_file).read_text())
    jsonschema.Draft202012Validator.check_schema(schema)
    validator = jsonschema.Draft202012Validator(schema)
    for line in Path(values_file).read_bytes().splitlines():
        validator.validate(json.loads(line))


if __name__ == "__main__":
    {"generate": generate, "validate": validate}[sys.argv[1]](*sys.argv[2:])
