"""The parameters of the tests, as the week's README lists them."""

REPLICAS = 3
"""N, the number of replicas per key. A smaller cluster uses all of its nodes."""
ANSWER_MS = 3_000
"""A node that does not crash must reply to every request within this time."""
SUCCESS_MS = 1_500
"""A request must succeed within this time if its quorum is reachable."""
SLOW_REPLICA_MS = (2_000, 5_000)
"""The minimum and maximum message delay of a slow replica."""
REPAIR_MS = 1_000
"""Read repair must finish within this time of the read."""
CONVERGENCE_MS = 15_000
"""All replicas must agree within this time of the last fault."""
SETTLE_MS = 15_000
"""Every node must settle a view within this time of the last fault."""

MANY_KEYS = 10_000
"""The number of keys in `2E.payload` and `2F.balance`."""
VALUE_BYTES = 100
"""The size of each of their values."""
DIFFERING_KEYS = 10
"""How many keys differ between the replicas in `2E.payload`."""
MAX_TRAFFIC_PERCENT = 10
"""The traffic allowed in `2E.payload`, as a percentage of a full copy."""
MANY_NODES = 20
"""The number of nodes in `2F.balance`."""
DISK_SHARE_PERCENT = (30, 170)
"""The minimum and maximum disk usage of a member in `2F.balance`, as a percentage of its share."""
OVERHEAD_BYTES = 60
"""What a share allows per key, in addition to the value."""
