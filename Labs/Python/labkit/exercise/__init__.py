"""The base class of an exercise's nodes. Its starter's `contract.py` has the types."""

from labkit.exercise._node import ExerciseContext, ExerciseNode

__all__ = ["ExerciseContext", "ExerciseNode"]
