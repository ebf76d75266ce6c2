"""The log's copy on disk (Figure 2)."""

from labkit import Disk
from labkit.raft import RaftContext

from raft.log_entry import LogEntry


def persist_log(log: list[LogEntry], context: RaftContext) -> None:
    """Call this after every change to the log, before any message or reply reveals the change."""
    context.persist("log", log)


def restore_log(disk: Disk) -> list[LogEntry]:
    """Returns the log from before the crash, or an empty log on the first start (stage 1C)."""
    log: list[LogEntry] = disk.get("log", [])
    return log
