package raft

import (
	"labkit"

	"node/internal/contract"
)

// A LogEntry is a command, a membership change (thesis, 4.1), or with neither a no-op (thesis, 6.4).
type LogEntry struct {
	Term    int
	Command *contract.Command
	Members []labkit.NodeID
}

// mark returns what distinguishes this entry from another one at the same index.
func (entry LogEntry) mark() labkit.EntryMark {
	mark := labkit.EntryMark{Term: entry.Term}
	if entry.Command != nil {
		mark.Digest = entry.Command.ID
	} else if len(entry.Members) > 0 {
		mark.Digest = contract.StableHash(entry.Members)
	}
	return mark
}

// A Snapshot replaces the entries up to Index (7). A new log has an empty one at index 0.
type Snapshot struct {
	Index   int
	Term    int
	Members []labkit.NodeID
	Data    []byte
}
