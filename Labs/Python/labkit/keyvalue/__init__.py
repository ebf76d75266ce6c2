"""Stage 1E: a linearizable key-value service on top of Raft."""

from labkit.keyvalue._node import KeyValueContext, KeyValueNode
from labkit.keyvalue._replies import Done, KeyValueReply, Stale, Swapped, Unknown, Value
from labkit.keyvalue._requests import (
    Append,
    CompareAndSet,
    Delete,
    Get,
    KeyValueOperation,
    KeyValueRequest,
    Put,
)
from labkit.keyvalue._store import KeyValueStore
from labkit.raft import NotLeader

__all__ = [
    "Append",
    "CompareAndSet",
    "Delete",
    "Done",
    "Get",
    "KeyValueContext",
    "KeyValueNode",
    "KeyValueOperation",
    "KeyValueReply",
    "KeyValueRequest",
    "KeyValueStore",
    "NotLeader",
    "Put",
    "Stale",
    "Swapped",
    "Unknown",
    "Value",
]
