"""How `lab test` tests the server. For the reference, type: lab read projects"""

from labkit.project import Client, Cluster, Project

from app.server import Add, Read, Server


def make_project() -> Project[Server]:
    project = Project(Server)

    # What a client sends next. It goes to a random node unless you choose one.
    @project.workload
    def next_request(client: Client) -> Add | Read:
        if client.randint(0, 1) == 0:
            return Read()
        client.node = client.members[0]
        return Add(client.randint(1, 9))

    # Checked after every handler. A node that is down is None, and is not in `cluster.nodes`.
    @project.invariant("No backup is ahead of the primary")
    def no_backup_is_ahead(cluster: Cluster[Server]) -> bool:
        primary = cluster["n1"]
        for node in cluster.nodes:
            if primary and node.total > primary.total:
                message = f"{node.id} has {node.total}, but n1 has {primary.total}."
                return cluster.violation(message, [node.id, primary.id])
        return True

    # Checked after the faults have stopped.
    @project.goal("All nodes have the same total")
    def totals_are_equal(cluster: Cluster[Server]) -> bool:
        return len({node.total for node in cluster.nodes}) == 1

    project.scenario(
        "chaos", nodes=[3, 5], faults=["crash", "partition", "loss", "duplication", "delay"]
    )
    return project
