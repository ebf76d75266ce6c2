"""What `lab` runs. Leave it as it is."""

from gossip.broadcast import Broadcaster
from gossip.counter import Counter

PROGRAMS = {"broadcast": Broadcaster, "counter": Counter}
