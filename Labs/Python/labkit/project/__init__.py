"""Test a system of your own. `lab read projects` is the reference."""

from labkit.project import history
from labkit.project._node import ProjectContext, ProjectNode
from labkit.project._project import Fault, Isolation, Project
from labkit.project._views import Client, Cluster, Operation

__all__ = [
    "Client",
    "Cluster",
    "Fault",
    "Isolation",
    "Operation",
    "Project",
    "ProjectContext",
    "ProjectNode",
    "history",
]
