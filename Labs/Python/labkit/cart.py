"""Stage 2D: a shopping cart whose versions clients merge."""

from __future__ import annotations

from collections.abc import Callable, Sequence, Set
from dataclasses import dataclass
from typing import Any, NoReturn, Protocol, TypeVar

from labkit import _errors
from labkit._codec import decode, encode
from labkit._context import Context
from labkit._contract import derive
from labkit._probe import Probe, attribute_effects, check_in_place
from labkit._schema import tags
from labkit._values import Token

__all__ = ["CartProbe", "ShoppingCart"]

_Self = TypeVar("_Self")


class ShoppingCart(Protocol):
    """A cart (DeCandia and others, "Dynamo", 2007, 4.4). A new one is empty.

    Merging must be commutative, associative and idempotent, and must lose no added item.
    """

    @property
    def items(self) -> Set[str]:
        """The items in the cart, as an attribute or a property."""

    def add(self, item: str, /) -> None:
        """Adds an item."""

    def remove(self, item: str, /) -> None:
        """Removes an item. Does nothing if it is not in the cart."""

    def merge(self: _Self, other: _Self, /) -> None:
        """Merges another version of the cart into this one."""


@dataclass(frozen=True, slots=True)
class CartRequest:
    """Merge these versions in order, add and remove items, and keep the result as a new version."""

    versions: Sequence[int]
    added: Sequence[str]
    removed: Sequence[str]


@dataclass(frozen=True, slots=True)
class CartReply:
    """The number of the new version, and its items in sorted order."""

    version: int
    items: Sequence[str]


tags(CartRequest, 0x50)


class CartProbe(Probe[CartRequest, CartReply, NoReturn]):
    """Holds versions of your cart, and changes and merges copies of them. Version 0 is empty."""

    _contract = derive(CartRequest, CartReply)

    def __init__(self, make_cart: Callable[[], ShoppingCart]) -> None:
        self.versions = [_copy(make_cart())]

    def handle(
        self, request: CartRequest, token: Token, context: Context[CartReply, NoReturn]
    ) -> None:
        cart, *others = [_copy(self.versions[number]) for number in request.versions]
        for other in others:
            check_in_place("merge()", cart, cart.merge(other))
        for item in request.added:
            check_in_place("add()", cart, cart.add(item))
        for item in request.removed:
            check_in_place("remove()", cart, cart.remove(item))
        self.versions.append(_copy(cart))
        items = cart.items
        if not (isinstance(items, Set) and all(isinstance(item, str) for item in items)):
            shown = type(items) if callable(items) else items
            raise _errors.wrong_field(type(cart).__name__, "items", "set[str]", shown)
        attribute_effects(cart, "merge" if others else "remove" if request.removed else "add")
        context.reply(CartReply(len(self.versions) - 1, sorted(items)), token)


def _copy(cart: object) -> Any:
    """A store would keep each version as bytes, so versions share no objects."""
    return decode(encode(cart))
