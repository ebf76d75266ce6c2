// What lab runs. Grading uses the course's copy of this file.
package main

import (
	"labkit"

	"node/internal/gossip"
)

func main() {
	labkit.Serve(map[string]labkit.Program{
		"broadcast": labkit.Plain(gossip.NewBroadcaster),
		"counter":   labkit.Plain(gossip.NewCounter),
	})
}
