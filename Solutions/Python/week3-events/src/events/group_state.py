"""The members and committed offsets of one consumer group."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from labkit.events.log import PARTITION_COUNT, Commit


@dataclass
class GroupState:
    generation: int = 0
    members: list[str] = field(default_factory=list)
    """Sorted, because a member's index determines its partitions."""
    offsets: dict[int, int] = field(default_factory=dict)

    def set_members(self, members: Iterable[str]) -> bool:
        """Starts a new generation if the members have changed, and returns whether it did."""
        new_members = sorted(set(members))
        if new_members == self.members:
            return False
        self.members = new_members
        self.generation += 1
        return True

    def partitions_of(self, member: str) -> list[int]:
        if member not in self.members:
            return []
        return list(range(self.members.index(member), PARTITION_COUNT, len(self.members)))

    def accepts(self, commit: Commit) -> bool:
        assigned = set(self.partitions_of(commit.member))
        return commit.generation == self.generation and assigned.issuperset(commit.offsets)

    def commit(self, offsets: dict[int, int]) -> None:
        """Never lowers an offset, because an older commit may arrive late."""
        for number, offset in offsets.items():
            self.offsets[number] = max(offset, self.offsets.get(number, offset))
