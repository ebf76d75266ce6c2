// What lab runs. Grading uses the course's copy of this file.
package main

import (
	"slices"

	"labkit"

	"node/internal/cafe"
	"node/internal/contract"
)

// serverOrClient makes n1, the only member, the server, and n2 the client.
func serverOrClient(id labkit.NodeID, members []labkit.NodeID) labkit.Reporter[contract.CafeStatus] {
	if slices.Contains(members, id) {
		return cafe.NewServer(id, members)
	}
	return cafe.NewClient(id, members)
}

func main() {
	labkit.Serve(map[string]labkit.Program{"cafe": labkit.WithStatus(serverOrClient)})
}
