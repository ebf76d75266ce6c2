"""The base class of the service's nodes."""

from typing import TypeAlias

from labkit._context import Context
from labkit._node import Message
from labkit.keyvalue._replies import KeyValueReply, write_reply
from labkit.keyvalue._requests import KeyValueRequest, read_request, write_request
from labkit.raft import RaftOutput
from labkit.raft._contract import CONTRACT
from labkit.raft._node import LogNode

KeyValueContext: TypeAlias = Context[KeyValueReply, RaftOutput]


class KeyValueNode(LogNode[Message, KeyValueRequest, KeyValueReply]):
    """A node that contains a Raft node, and shows that node's status, log and outputs."""

    _contract = CONTRACT._replace(
        read_request=read_request, write_request=write_request, write_reply=write_reply
    )
