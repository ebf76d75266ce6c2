// What lab runs. Grading uses the course's copy of this file.
package main

import (
	"labkit"

	"node/internal/shards"
)

func main() {
	labkit.Serve(map[string]labkit.Program{
		"replica": labkit.Plain(shards.NewReplica),
	})
}
