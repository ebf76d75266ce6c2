"""A shopping cart (stage 2D)."""

from __future__ import annotations


class Cart:
    """Clients read a cart, change it and write it back.

    If a read returns siblings, the client merges them first. The methods change this cart.
    """

    @property
    def items(self) -> set[str]:
        """The items in the cart. You may replace this property with an attribute."""
        raise NotImplementedError

    def add(self, item: str) -> None:
        raise NotImplementedError

    def remove(self, item: str) -> None:
        """Removes an item. Does nothing if it is not in the cart."""
        raise NotImplementedError

    def merge(self, other: Cart) -> None:
        """Merges another version of the cart into this one, without losing an added item."""
        raise NotImplementedError
