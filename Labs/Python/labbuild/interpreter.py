"""Describes this interpreter as JSON. It prints nothing if labkit cannot run on it."""

import ctypes
import json
import os
import sys

MIN_VERSION = (3, 10)

# A free-threaded build has no stable ABI.
if sys.version_info >= MIN_VERSION and hasattr(ctypes, "pythonapi") and "t" not in sys.abiflags:
    description = {
        "executable": os.path.realpath(getattr(sys, "_base_executable", sys.executable)),
        "prefix": os.path.realpath(sys.base_prefix),
        "version": "Python " + sys.version.split()[0],
    }
    print(json.dumps(description))
