"""What `lab` runs. Leave it as it is."""

from shards.replica import Replica

PROGRAMS = {"replica": Replica}
