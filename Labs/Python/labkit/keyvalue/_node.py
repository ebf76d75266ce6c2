"""The base class of the service's nodes."""

from dataclasses import replace
from typing import TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Message
from labkit.keyvalue._replies import KeyValueReply
from labkit.keyvalue._requests import KeyValueRequest, read_request
from labkit.raft import RaftOutput, RaftStatus
from labkit.raft._contract import CONTRACT
from labkit.raft._node import LogNode

KeyValueContext: TypeAlias = Context[KeyValueReply, RaftOutput]


class KeyValueNode(LogNode[Message, KeyValueRequest, KeyValueReply]):
    """A node that contains a Raft node, and shows that node's status, log and outputs."""

    _contract = replace(
        derive(KeyValueRequest, KeyValueReply, RaftOutput, RaftStatus),
        read_request=read_request,
        claims=CONTRACT.claims,
    )
