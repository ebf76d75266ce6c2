"""Compares labkit with a JSON file that `ContractSamples` wrote, and prints what differs."""

import importlib
import json
import sys
from functools import cache
from pathlib import Path

from labkit import _wire
from labkit._schema import Codec


@cache
def names_of(module):
    package = importlib.import_module("labkit." + module)
    names = {"hash_text": _wire.hash_text}
    for name, each in list(sys.modules.items()):
        if name.startswith(package.__name__ + "."):
            names |= vars(each)
    return names | vars(package)


def difference(sample):
    names = names_of(sample["module"])
    value = eval(sample["expression"], names)
    if "result" in sample:
        return (
            None if value == eval(sample["result"], names) else f"{value!r} != {sample['result']}"
        )
    codec, data = Codec(eval(sample["type"], names), "write"), bytes(sample["bytes"])
    if codec.write(value) != data:
        return f"written as {codec.write(value).hex()}, not {data.hex()}"
    return None if codec.read(data) == value else f"read as {codec.read(data)!r}"


samples = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
differences = [f"{each['expression']}: {text}" for each in samples if (text := difference(each))]
print("\n".join(differences) or f"{len(samples)} samples agree")
