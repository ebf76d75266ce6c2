"""The members of the cluster, and their majorities."""

from collections.abc import Mapping

from labkit import NodeId


class Configuration:
    """One node's view of the members as of log index `index`. The node itself may not be one."""

    def __init__(self, node_id: NodeId, members: tuple[NodeId, ...], index: int) -> None:
        self.members = members
        self.index = index
        self.peers = [member for member in members if member != node_id]
        self.includes_self = node_id in members
        self.majority = len(members) // 2 + 1

    def is_majority(self, nodes: set[NodeId]) -> bool:
        """Whether these nodes include more than half of the members."""
        return len(nodes.intersection(self.members)) >= self.majority

    def reached_by_majority(self, progress: Mapping[NodeId, int], own: int) -> int:
        """The highest number that a majority has reached, given the peers' and this node's."""
        numbers = [progress.get(peer, 0) for peer in self.peers]
        if self.includes_self:
            numbers.append(own)
        numbers.sort()
        return numbers[-self.majority]
