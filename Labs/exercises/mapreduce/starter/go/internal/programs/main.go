// What lab runs. Grading uses the course's copy of this file.
package main

import (
	"labkit"

	"node/internal/mapreduce"
)

func main() {
	labkit.Serve(map[string]labkit.Program{
		"coordinator": labkit.Plain(mapreduce.NewCoordinator),
		"worker":      labkit.Plain(mapreduce.NewWorker),
	})
}
