"""Broadcast and replication that tolerate Byzantine faults."""
