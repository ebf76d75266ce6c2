"""Runs nodes for the engine."""
