// What lab runs. Grading uses the course's copy of this file.
package main

import (
	"labkit"

	"node/internal/raft"
)

// The checkers read the log of both nodes, and lab's state machine calls Raft's Compact.
var (
	_ labkit.Log       = (*raft.Raft)(nil)
	_ labkit.Log       = (*raft.KeyValueServer)(nil)
	_ labkit.Compactor = (*raft.Raft)(nil)
)

func main() {
	labkit.Serve(map[string]labkit.Program{
		"raft":            labkit.WithStatus(raft.NewRaft),
		"replica":         labkit.WithStatus(raft.NewRaft),
		"key-value":       labkit.WithStatus(raft.NewKeyValueServer),
		"elastic":         labkit.WithStatus(raft.NewElasticRaft),
		"elastic-replica": labkit.WithStatus(raft.NewElasticRaft),
	})
}
