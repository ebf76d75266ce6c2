"""The provided node that holds a placement."""

from collections.abc import Callable, Sequence
from typing import Any, NoReturn

from labkit import _errors
from labkit._context import Context
from labkit._contract import derive
from labkit._probe import Probe, attribute_effects, check_in_place
from labkit._values import NodeId, Token
from labkit.placement._contract import (
    NUMBERS,
    AddNode,
    Done,
    GetOwners,
    GetPreferenceLists,
    Owners,
    PlacementReply,
    PlacementRequest,
    PreferenceLists,
    RemoveNode,
    Reset,
)
from labkit.placement._hash import PlacementHash
from labkit.placement._types import Placement

_NODES = frozenset(NUMBERS)
_METHODS = {
    Reset: "__init__",
    AddNode: "add",
    RemoveNode: "remove",
    GetOwners: "owner",
    GetPreferenceLists: "preference_list",
}


class PlacementProbe(Probe[PlacementRequest, PlacementReply, NoReturn]):
    """Adds nodes to your placement, removes them, and looks up keys."""

    _contract = derive(PlacementRequest, PlacementReply)
    _shown_attribute = "placement"

    def __init__(self, make_placement: Callable[[PlacementHash], Placement]) -> None:
        self._make_placement = make_placement
        # What its methods return is checked, whatever their annotations say.
        self.placement: Any = make_placement(PlacementHash())

    def handle(
        self, request: PlacementRequest, token: Token, context: Context[PlacementReply, NoReturn]
    ) -> None:
        reply: PlacementReply = Done()
        match request:
            case Reset(hasher):
                self.placement = self._make_placement(hasher)
            case AddNode(node, weight):
                check_in_place("add()", self.placement, self.placement.add(node, weight))
            case RemoveNode(node):
                check_in_place("remove()", self.placement, self.placement.remove(node))
            case GetOwners(keys):
                reply = Owners([self._owner(key) for key in keys.names()])
            case GetPreferenceLists(keys, count):
                reply = PreferenceLists([self._list(key, count) for key in keys.names()])
        attribute_effects(self.placement, _METHODS[type(request)])
        context.reply(reply, token)

    def _owner(self, key: str) -> NodeId | None:
        owner = self.placement.owner(key)
        if owner is None or (isinstance(owner, str) and owner in _NODES):
            return owner
        raise _errors.wrong_result("owner()", "NodeId | None", owner)

    def _list(self, key: str, count: int) -> Sequence[NodeId]:
        nodes = self.placement.preference_list(key, count)
        try:
            if isinstance(nodes, (list, tuple)) and _NODES.issuperset(nodes):
                return tuple(nodes)
        except TypeError:
            pass
        raise _errors.wrong_result("preference_list()", "list[NodeId]", nodes)
