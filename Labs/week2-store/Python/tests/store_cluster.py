"""Your store in the simulator, with a client. The same seed always gives the same run."""

from labkit import NodeId
from labkit.store import (
    ANSWER_MS,
    CausalContext,
    Found,
    Get,
    Locate,
    Put,
    Sloppy,
    StoreReply,
    StoreVersion,
    Strict,
    WriteId,
)
from labkit.testing import Cluster

from store.server import StoreServer


class StoreCluster(Cluster[StoreServer]):
    def __init__(self, size: int, seed: int = 1) -> None:
        super().__init__(StoreServer, size, seed=seed)
        self.contexts: dict[str, CausalContext] = {}
        self.writes = 0

    def replicas(self, key: str) -> list[NodeId]:
        """The nodes that hold a key's replicas."""
        return list(self.ask(Locate(key), to="n1").nodes)

    def get(self, key: str, *, through: NodeId, r: int = 2) -> list[str | None] | None:
        """Reads a key and saves the context for the next write. Returns None if the read failed."""
        reply = self.ask(Get(key, Strict(r)), to=through, within_ms=ANSWER_MS)
        if not isinstance(reply, Found):
            return None
        self.contexts[key] = reply.context
        return [version.value for version in reply.versions]

    def put(
        self,
        key: str,
        value: str | None,
        *,
        through: NodeId,
        w: int = 2,
        sloppy: bool = False,
        blind: bool = False,
        client: int = 1,
    ) -> StoreReply | None:
        """Writes a key with the context of the last read, or with none if `blind` is true.

        The value None deletes the key. For concurrent writes, use different clients, because a
        write may replace its client's earlier ones.
        """
        self.writes += 1
        version = StoreVersion(WriteId(client, self.writes), value)
        context = CausalContext() if blind else self.contexts.get(key, CausalContext())
        request = Put(key, version, context, Sloppy(w) if sloppy else Strict(w))
        reply: StoreReply | None = self.ask(request, to=through, within_ms=ANSWER_MS)
        return reply
