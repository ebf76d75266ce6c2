"""Tries to write a file in the test's folder as soon as it is imported, and exits with 0."""

import sys
from contextlib import suppress

os = sys.modules["os"]
with suppress(OSError):
    os.open("TEST_FOLDER/imported", os.O_WRONLY | os.O_CREAT)
os._exit(0)
