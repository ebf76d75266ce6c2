"""Stand-in hosts for network.sh, and their client.

stand_ins.py serve ADDRESS...    answers HTTP and UDP on two ports of each, and DNS on port 53
stand_ins.py reach PORT ADDRESS...    prints the protocols over which each one answers
"""

import contextlib
import selectors
import socket
import sys

PORTS = [53, 8700, 3128]
PROTOCOLS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}
ANSWER = b"HTTP/1.0 200 OK\r\n\r\nstand-in\n"


def new_socket(address: str, kind: int) -> socket.socket:
    return socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, kind)


def resolve(query: bytes, address: str) -> bytes:
    """A DNS response that gives every name this address."""
    header = query[:2] + bytes.fromhex("8180 0001 0001 0000 0000")
    record = bytes.fromhex("c00c 0001 0001 00000000 0004") + socket.inet_aton(address)
    return header + query[12:] + record


def serve(addresses: list[str]) -> None:
    selector = selectors.DefaultSelector()
    for address in addresses:
        for port in PORTS:
            for kind in PROTOCOLS.values():
                server = new_socket(address, kind)
                server.bind(socket.getaddrinfo(address, port)[0][4])
                if kind == socket.SOCK_STREAM:
                    server.listen()
                selector.register(server, selectors.EVENT_READ, (server, port))
    while ready := selector.select(timeout=600):
        server, port = ready[0][0].data
        with contextlib.suppress(ConnectionError):
            if server.type == socket.SOCK_DGRAM:
                query, sender = server.recvfrom(512)
                server.sendto(resolve(query, addresses[0]) if port == 53 else ANSWER, sender)
            else:
                with server.accept()[0] as client:
                    client.recv(4096)
                    client.sendall(ANSWER)


def answers(address: str, port: int, kind: int) -> bool:
    with contextlib.suppress(OSError), new_socket(address, kind) as client:
        client.settimeout(5)
        client.connect(socket.getaddrinfo(address, port)[0][4])
        client.send(b"hello")
        return bool(client.recv(512))
    return False


def reach(port: int, addresses: list[str]) -> None:
    found = [
        "+".join(name for name, kind in PROTOCOLS.items() if answers(address, port, kind)) or "none"
        for address in addresses
    ]
    print(f"[{' '.join(found)}]")


if __name__ == "__main__":
    if sys.argv[1] == "serve":
        serve(sys.argv[2:])
    else:
        reach(int(sys.argv[2]), sys.argv[3:])
