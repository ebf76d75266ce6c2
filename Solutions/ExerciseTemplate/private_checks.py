"""Scenarios that only the grader has. You can delete this file."""

from checks import server

server.scenario("XA.large", "a larger cluster", points=2, nodes=12, faults=["crash"], seeds=20)
