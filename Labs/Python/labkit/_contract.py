"""What the engine needs to know about a week's types."""

import struct
from collections.abc import Callable
from typing import Any, NamedTuple

# What packing raises for a field of the wrong type.
FIELD_ERRORS = (TypeError, KeyError, AttributeError, OverflowError, struct.error)


class Contract(NamedTuple):
    """Converts between a week's values and lab's wire format."""

    read_request: Callable[[bytes], Any]
    write_request: Callable[[Any], bytes]
    write_reply: Callable[[Any], bytes]
    write_output: Callable[[Any], bytes]
    # Reads a node's status and the end of its log, for `_buffers.pack_claims`.
    claims: Callable[[Any], bytes]
    has_status: bool = True
