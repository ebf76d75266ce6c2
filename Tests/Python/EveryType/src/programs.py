"""A starter whose contract has every type that an exercise may use."""

from everytype.contract import EveryNode

PROGRAMS = {"every": EveryNode}
