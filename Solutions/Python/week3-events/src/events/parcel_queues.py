"""The dispatch service's persistent state."""

from dataclasses import dataclass, field

from labkit.events.dispatch import Parcel
from labkit.events.log import LogRecord

# A rejection may be duplicated, so five still mean at least the required three.
REJECTION_LIMIT = 5


@dataclass
class Queue:
    """One customer's parcels. It is never empty."""

    parcels: list[Parcel] = field(default_factory=list)
    rejections: int = 0
    """How often the first parcel was rejected."""
    is_held_back: bool = False


@dataclass
class ParcelQueues:
    """One value on disk, so that a crash cannot separate queues, offsets and dead letters."""

    queues: dict[str, Queue] = field(default_factory=dict)
    offsets: dict[int, int] = field(default_factory=dict)
    """The offset after the last processed record, by partition number."""
    dead_letters: list[Parcel] = field(default_factory=list)
    """Those that the log has not acknowledged, in order."""
    written_count: int = 0

    def ready(self) -> list[Parcel]:
        """The parcels to hand over now: the first of each queue that is not held back."""
        return [queue.parcels[0] for queue in self.queues.values() if not queue.is_held_back]

    def in_flight(self) -> int:
        return sum([len(queue.parcels) for queue in self.queues.values() if not queue.is_held_back])

    def held_back(self) -> int:
        return sum([len(queue.parcels) for queue in self.queues.values() if queue.is_held_back])

    def held_back_of(self, customer: str) -> int:
        queue = self.queues.get(customer)
        return len(queue.parcels) if queue and queue.is_held_back else 0

    def ready_with_id(self, parcel_id: str) -> Parcel | None:
        return next((parcel for parcel in self.ready() if parcel.id == parcel_id), None)

    def add(self, partition: int, records: list[LogRecord]) -> None:
        """Queues the parcels of a batch, and skips those that are redelivered."""
        for record in records:
            if record.offset < self.offsets.get(partition, 0):
                continue
            self.offsets[partition] = record.offset + 1
            parcel = Parcel.from_record(record)
            queue = self.queues.setdefault(parcel.customer, Queue())
            queue.parcels.append(parcel)
            if queue.is_held_back:
                self.dead_letters.append(parcel)

    def accept(self, parcel: Parcel) -> None:
        if rest := self.queues[parcel.customer].parcels[1:]:
            self.queues[parcel.customer] = Queue(rest)
        else:
            del self.queues[parcel.customer]

    def reject(self, parcel: Parcel) -> None:
        """Counts a rejection. At the limit, it holds back the parcel and all that follow it."""
        queue = self.queues[parcel.customer]
        queue.rejections += 1
        if queue.rejections == REJECTION_LIMIT:
            queue.is_held_back = True
            self.dead_letters += queue.parcels

    def redrive(self, customer: str) -> None:
        self.queues[customer] = Queue(self.queues[customer].parcels)

    def remove_dead_letter(self) -> None:
        del self.dead_letters[0]
        self.written_count += 1
