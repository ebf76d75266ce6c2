"""What `lab` runs. Grading uses the course's copy of this file."""

from labkit import NodeId

from agreement.client import PBFTClient
from agreement.echo_broadcast import EchoBroadcast
from agreement.reliable_broadcast import ReliableBroadcast
from agreement.replica import PBFTReplica


def replica_or_client(node_id: NodeId, members: list[NodeId]) -> PBFTReplica | PBFTClient:
    """The members are the replicas, and every other node is a client."""
    return PBFTReplica(node_id, members) if node_id in members else PBFTClient(node_id, members)


PROGRAMS = {"echo": EchoBroadcast, "reliable": ReliableBroadcast, "pbft": replica_or_client}
