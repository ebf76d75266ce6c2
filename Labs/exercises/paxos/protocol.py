"""Lets the checks read the messages of the single decree and of the log in the same way."""

from typing import Any

from labchecks import Run, Sent

from paxos import contract

PREPARE, PROMISE = (contract.Prepare, contract.LogPrepare), (contract.Promise, contract.LogPromise)
ACCEPT, ACCEPTED = (contract.Accept, contract.LogAccept), (contract.Accepted, contract.LogAccepted)


def slots(message: Any) -> Any:
    """What a message says about each slot. The single decree counts as slot 0."""
    if isinstance(message, contract.LogAccepted):
        return dict.fromkeys(message.slots)
    if isinstance(message, contract.Promise):
        return {0: message.accepted} if message.accepted else {}
    if isinstance(message, contract.LogPromise | contract.LogAccept):
        return message.values if isinstance(message, contract.LogAccept) else message.accepted
    return {0: getattr(message, "value", None)}


def name(run: Run, event: Sent, slot: int = 0) -> str:
    return f"{run.name_of(event.value)}({event.value.ballot}{f', slot {slot}' if slot else ''})"
