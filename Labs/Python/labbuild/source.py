"""Reads a source file as editors save it."""

from codecs import BOM_UTF16_BE, BOM_UTF16_LE
from importlib.util import decode_source
from pathlib import Path


def read(file: Path) -> bytes | str:
    """Python handles a UTF-8 byte order mark itself, but not the UTF-16 that Notepad can write."""
    data = file.read_bytes()
    return data.decode("utf-16") if data.startswith((BOM_UTF16_LE, BOM_UTF16_BE)) else data


def text(file: Path) -> str:
    """The file's characters, with "\\n" for every line break."""
    data = read(file)
    return decode_source(data) if isinstance(data, bytes) else data.replace("\r\n", "\n")
