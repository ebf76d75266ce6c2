package raft

import "node/internal/contract"

// A LogEntry is one entry of the log.
type LogEntry struct {
	// The term in which a leader appended the entry.
	Term int
	// The command for the state machine, or nil for a no-op entry (used from stage 1E on).
	Command *contract.Command
}
