"""What `lab` runs. Leave it as it is."""

from newexercise.server import Server

PROGRAMS = {"server": Server}
