"""Forks this interpreter whenever `lab` needs a new process, which is much faster than a start.

`lab read languages` has the protocol.
"""

import os
from _socket import CMSG_SPACE, socket
from struct import Struct

_CONTROL = 3
_FORK, _POLL, _WAIT = range(1, 4)
_DESCRIPTORS = 5
_MAX_REQUEST_BYTES = 1 << 16
_PAIR = Struct("2i")


def serve() -> None:
    """Serves until `lab` closes the socket. It returns only in the forked processes."""
    control = socket(fileno=_CONTROL)
    while True:
        request, attached, _, _ = control.recvmsg(_MAX_REQUEST_BYTES, CMSG_SPACE(4 * _DESCRIPTORS))
        if not request:
            os._exit(0)
        operation, process = _PAIR.unpack_from(request)
        if operation != _FORK:
            control.send(_PAIR.pack(*os.waitpid(process, os.WNOHANG if operation == _POLL else 0)))
            continue
        descriptors = list(memoryview(attached[0][2]).cast("i"))
        process = _fork()
        if process == 0:
            control.close()
            return _adopt(descriptors, request[_PAIR.size :].split(b"\0")[:-1])
        for descriptor in descriptors:
            os.close(descriptor)
        control.send(_PAIR.pack(process, 0))


def _fork() -> int:
    # An exception would end the earlier processes too.
    try:
        return os.fork()
    except OSError:
        return -1


def _adopt(descriptors: list[int], variables: list[bytes]) -> None:
    # They are in ascending order and above their targets, so none is replaced before its turn.
    for target, descriptor in enumerate(descriptors, 1):
        os.dup2(descriptor, target)
        os.close(descriptor)
    for variable in variables:
        name, _, value = variable.partition(b"=")
        os.environb[name] = value
