"""Anti-entropy: replicas compare digests, and exchange the records that differ (Dynamo, 4.7)."""

from collections import defaultdict

from labkit import NodeId, stable_hash
from labkit.store import StoreContext

from store.digest_tree import FIRST_LEAF, ROOT, DigestTree, children, leaf_of
from store.messages import Compare, Exchange, Repair
from store.record import Record
from store.storage import Storage


class AntiEntropy:
    def __init__(self, storage: Storage) -> None:
        self.storage = storage
        # For each other node, the digests of the keys for which both are replicas.
        self.trees: defaultdict[NodeId, DigestTree] = defaultdict(DigestTree)
        # The digest of each record, as the trees contain it.
        self.digests: dict[str, int] = {}
        self.keys_by_leaf: defaultdict[int, set[str]] = defaultdict(set)

    def start_round(self, context: StoreContext) -> None:
        self.update_trees()
        for node, tree in sorted(self.trees.items()):
            context.send(Compare(ROOT, [tree.digest(ROOT)]), to=node)

    def on_compare(self, compare: Compare, node: NodeId, context: StoreContext) -> None:
        self.update_trees()
        tree = self.trees.get(node) or DigestTree()
        leaves = []
        for position, digest in enumerate(compare.digests, compare.first_position):
            if digest == tree.digest(position):
                continue
            if position >= FIRST_LEAF:
                leaves.append(position)
            else:
                parts = children(position)
                context.send(Compare(parts[0], [tree.digest(part) for part in parts]), to=node)
        if leaves:
            context.send(Exchange(self.shared_records(node, leaves), leaves), to=node)

    def on_exchange(self, exchange: Exchange, node: NodeId, context: StoreContext) -> None:
        """Merges the other node's records, and sends back those that still differ."""
        for key, record in exchange.records.items():
            if self.storage.is_replica(key):
                self.storage.merge(key, record, context)
        for key, record in self.shared_records(node, exchange.leaves).items():
            if exchange.records.get(key) != record:
                context.send(Repair(key, record), to=node)

    def shared_records(self, node: NodeId, leaves: list[int]) -> dict[str, Record]:
        """This node's records in these leaves, of the keys that `node` holds too."""
        self.update_trees()
        keys = sorted(key for leaf in leaves for key in self.keys_by_leaf.get(leaf, ()))
        holders = self.storage.membership.holders
        return {key: self.storage.records[key] for key in keys if node in holders(key)}

    def rebuild_trees(self) -> None:
        """A new view changes which nodes share each key."""
        self.trees.clear()
        # A dropped record must not create a tree for its new replicas.
        for key in self.digests.keys() - self.storage.records.keys():
            del self.digests[key]
        for key, digest in self.digests.items():
            self.toggle(key, digest)

    def update_trees(self) -> None:
        """Records change more often than trees are compared, so digests are computed lazily."""
        for key in sorted(self.storage.changed_keys):
            old, new = self.digests.pop(key, 0), 0
            if record := self.storage.records.get(key):
                new = self.digests[key] = stable_hash((key, record))
                self.keys_by_leaf[leaf_of(key)].add(key)
            else:
                self.keys_by_leaf[leaf_of(key)].discard(key)
            self.toggle(key, old ^ new)
        self.storage.changed_keys.clear()

    def toggle(self, key: str, digest: int) -> None:
        membership, own_id = self.storage.membership, self.storage.id
        # The old replicas do not compare a key with its new owners until the change is closed.
        if digest == 0 or own_id in membership.new_owners(key):
            return
        leaf = leaf_of(key)
        for node in membership.holders(key):
            if node != own_id:
                self.trees[node].toggle(leaf, digest)
