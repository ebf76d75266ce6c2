"""The process of an exercise's checks, which `lab` starts."""

from labchecks._server import Server

Server().serve()
