"""Everything that a node keeps on disk, with a copy in memory."""

from labkit import Disk, NodeId
from labkit.store import MembershipView, StoreContext

from store.membership import Membership
from store.record import Issuer, Record

VIEW_KEY = "view"
ISSUER_KEY = "issuer"
ISSUER_COUNT_KEY = "issuers"


class Storage:
    """Every method that changes a record or a hint also persists it."""

    def __init__(self, node_id: NodeId, members: list[NodeId]) -> None:
        self.id = node_id
        self.membership = Membership(MembershipView(0, tuple(members)))
        self.records: dict[str, Record] = {}
        # The records that this node keeps as a fallback replica, by intended replica and key.
        self.hints: dict[NodeId, dict[str, Record]] = {}
        # The id for writes that this node accepts as a replica, and the last id's number.
        self.issuer = Issuer(node_id)
        self.issuer_count = 0

        # The keys whose digests are out of date.
        self.changed_keys: set[str] = set()
        # The keys that have changed since their transfer to the new owners may have started.
        self.late_keys: set[str] = set()
        # Each hint as the last round of handoff found it, and how many rounds have found it so.
        self.hint_ages: dict[tuple[NodeId, str], tuple[Record, int]] = {}

    def load(self, disk: Disk) -> None:
        self.issuer = disk.get(ISSUER_KEY, self.issuer)
        self.issuer_count = disk.get(ISSUER_COUNT_KEY, 0)
        self.membership = Membership(disk.get(VIEW_KEY, self.membership.view))
        for name, record in disk.items():
            kind, _, key = name.partition("/")
            if kind == "key" and record is not None:
                self.records[key] = record
            elif kind == "hint" and record is not None:
                replica, _, key = key.partition("/")
                self.hints.setdefault(replica, {})[key] = record
        self.changed_keys = set(self.records)

    def is_replica(self, key: str) -> bool:
        return self.id in self.membership.replicas(key)

    def new_issuer(self, context: StoreContext) -> Issuer:
        """Returns an id that this node has never used."""
        self.issuer_count += 1
        context.persist(ISSUER_COUNT_KEY, self.issuer_count)
        return Issuer(self.id, self.issuer_count)

    def replace_issuer(self, context: StoreContext) -> None:
        self.issuer = self.new_issuer(context)
        context.persist(ISSUER_KEY, self.issuer)

    def persist_view(self, context: StoreContext) -> None:
        context.persist(VIEW_KEY, self.membership.view)

    # Records

    def record(self, key: str) -> Record:
        return self.records.get(key) or Record()

    def known(self, key: str) -> Record:
        """The merge of the key's record and its hints."""
        record = self.record(key)
        for hints in self.hints.values():
            if key in hints:
                record = record.merged(hints[key])
        return record

    def merge(self, key: str, record: Record, context: StoreContext) -> None:
        """Merges another node's record into this node's. Call it before you acknowledge that."""
        self.store(key, self.record(key).merged(record), context)

    def store(self, key: str, record: Record, context: StoreContext) -> None:
        if self.records.get(key) == record:
            return
        self.records[key] = record
        self.changed_keys.add(key)
        if self.membership.is_changing:
            self.late_keys.add(key)
        context.persist(f"key/{key}", record)

    def drop(self, key: str, context: StoreContext) -> None:
        del self.records[key]
        self.changed_keys.add(key)
        context.persist(f"key/{key}", None)

    # Hints

    def hint(self, replica: NodeId, key: str) -> Record | None:
        return self.hints.get(replica, {}).get(key)

    def merge_hint(self, replica: NodeId, key: str, record: Record, context: StoreContext) -> None:
        old = self.hint(replica, key)
        merged = old.merged(record) if old else record
        if merged != old:
            self.hints.setdefault(replica, {})[key] = merged
            context.persist(f"hint/{replica}/{key}", merged)

    def drop_hint(self, replica: NodeId, key: str, context: StoreContext) -> None:
        del self.hints[replica][key]
        if not self.hints[replica]:
            del self.hints[replica]
        context.persist(f"hint/{replica}/{key}", None)
