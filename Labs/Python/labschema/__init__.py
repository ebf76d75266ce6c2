"""Derives the JSON Schema of a unit's contracts, and Go's types from that schema."""
