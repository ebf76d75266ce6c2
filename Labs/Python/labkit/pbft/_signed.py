"""Simulated digital signatures."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Generic, NoReturn, TypeVar

from labkit import _errors
from labkit._context import Context
from labkit._values import NodeId

Content = TypeVar("Content")


@dataclass(frozen=True, slots=True, init=False)
class Signed(Generic[Content]):
    """A value with a signature, made by `sign`. Any node can forward it, and none can change it.

    `is_valid` says whether `signer` really signed `content`. A faulty node can name any signer,
    but then it is False.
    """

    content: Content
    signer: NodeId
    is_valid: bool

    def __init__(self, *arguments: NoReturn, **fields: NoReturn) -> None:
        raise _errors.not_constructible(Signed, "sign(content, context)")


def sign(content: Content, context: Context[Any, Any]) -> Signed[Content]:
    """Signs a value with this node's private key."""
    if not isinstance(context, Context):
        raise _errors.wrong_argument("sign(context=)", "Context", context)
    return _signed(content, context.id, is_valid=True)


def forge(content: Content, signer: NodeId) -> Signed[Content]:
    """An invalid signature in another node's name, for a faulty node in your tests."""
    return _signed(content, signer, is_valid=False)


def _signed(content: Content, signer: NodeId, is_valid: bool) -> Signed[Content]:
    signed: Signed[Content] = object.__new__(Signed)
    object.__setattr__(signed, "content", content)
    object.__setattr__(signed, "signer", signer)
    object.__setattr__(signed, "is_valid", is_valid)
    return signed
