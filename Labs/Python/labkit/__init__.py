"""Write a node of a distributed system, and let `lab` test it.

Modules such as `labkit.raft` have the weeks' own types, and each week's API page lists them.
`labkit.testing` runs your nodes under pytest. `labkit.project` is for your own systems.
"""

from labkit._codec import decode, encode, stable_hash
from labkit._context import Context, PartResult
from labkit._errors import NodeError
from labkit._node import Disk, Node
from labkit._values import EntryMark, NodeId, Token

__all__ = [
    "Context",
    "Disk",
    "EntryMark",
    "Node",
    "NodeError",
    "NodeId",
    "PartResult",
    "Token",
    "decode",
    "encode",
    "stable_hash",
]
