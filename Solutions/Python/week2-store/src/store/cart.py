"""A shopping cart (stage 2D)."""

from __future__ import annotations


class Cart:
    """A set of items.

    The union of two carts loses no added item. In return, an item that one client has removed
    reappears from a version that another client wrote concurrently (Dynamo, 4.4).
    """

    def __init__(self) -> None:
        self.items: set[str] = set()

    def add(self, item: str) -> None:
        self.items.add(item)

    def remove(self, item: str) -> None:
        self.items.discard(item)

    def merge(self, other: Cart) -> None:
        self.items |= other.items
