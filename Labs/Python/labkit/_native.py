"""The parts of labkit that are written in C. `_native.pyi` describes them."""

from labkit._libraries import load_extension

globals().update(item for item in vars(load_extension()).items() if not item[0].startswith("_"))
