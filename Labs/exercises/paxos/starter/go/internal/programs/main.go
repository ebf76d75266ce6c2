// What lab runs. Grading uses the course's copy of this file.
package main

import (
	"labkit"

	"node/internal/paxos"
)

func main() {
	labkit.Serve(map[string]labkit.Program{
		"proposer":     labkit.Plain(paxos.NewProposer),
		"acceptor":     labkit.Plain(paxos.NewAcceptor),
		"replica":      labkit.Plain(paxos.NewReplica),
		"log-acceptor": labkit.Plain(paxos.NewLogAcceptor),
	})
}
