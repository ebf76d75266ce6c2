"""What `lab` runs. Leave it as it is."""

from app.checks import make_project

PROGRAMS = {"project": make_project}
