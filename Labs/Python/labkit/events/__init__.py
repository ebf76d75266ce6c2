"""Week 3: event-driven services. Import what you need from these modules.

| Module | Contents |
| --- | --- |
| `log` | 3A: partitions, consumer groups, and the log's requests and replies |
| `messages` | 3B to 3G: the messages between services and provided nodes, and those nodes' ids |
| `orders` | 3B: orders and their events |
| `consumers` | 3C: totals and transfers |
| `saga` | 3D: steps, actions and outcomes |
| `accounts` | 3E: commands, queries and the event store |
| `dispatch` | 3F: parcels |
| `choreography` | 3G: the events of a step |
| `provided` | For your tests: how to configure the provided nodes, and what they output |
"""

# Importing it tells `labkit.testing.Cluster` about the provided nodes.
from labkit.events import provided as provided
