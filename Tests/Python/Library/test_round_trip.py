"""Instances of generated classes come back whole in a process that has never encoded them."""

import json
import subprocess
import sys
from pathlib import Path

import pytest
from generated_classes import Generator, state_of

from labkit import encode
from labkit._codec import encode_compactly

READER = """
import json, sys
from generated_classes import Generator, state_of
from labkit import decode
Generator(int(sys.argv[1]))
for line in sys.stdin:
    print(json.dumps(state_of(decode(bytes.fromhex(line.strip())))))
"""


@pytest.mark.parametrize(
    ("seed", "write"), [(1, encode), (2, encode), (3, encode_compactly), (4, encode_compactly)]
)
def test_a_fresh_process_decodes_what_was_stored(seed, write):
    generator = Generator(seed)
    values = [generator.value() for _ in range(1500)]
    output = subprocess.check_output(
        [sys.executable, "-c", READER, str(seed)],
        input="".join(write(value).hex() + "\n" for value in values),
        cwd=Path(__file__).parent,
        text=True,
    )
    for value, line in zip(values, output.splitlines(), strict=True):
        assert json.loads(line) == state_of(value)
