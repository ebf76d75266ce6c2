"""Usage: python -m labschema SOURCE_FOLDER

SOURCE_FOLDER is the `src` of a Python starter. It prints a JSON object with two texts: the
`schema` of its programs, and the same types in `go`.
"""

import importlib
import json
import sys
from contextlib import redirect_stdout
from typing import Any

from labschema import go_types
from labschema.schema import schema_of


def node_classes(source_folder: str) -> dict[str, Any]:
    """The class of each program in a starter's entry point."""
    sys.path.insert(0, source_folder)
    programs = importlib.import_module("programs").PROGRAMS
    return {
        name: make if isinstance(make, type) else type(make("n1", ["n1"]))
        for name, make in programs.items()
    }


def main(source_folder: str) -> None:
    """Prints both files."""
    with redirect_stdout(sys.stderr):
        schema = schema_of(node_classes(source_folder))
    print(json.dumps({"schema": json.dumps(schema, indent=2) + "\n", "go": go_types.text(schema)}))


if __name__ == "__main__":
    main(*sys.argv[1:])
