// What lab runs. Grading uses the course's copy of this file.
package main

import (
	"labkit"

	"node/internal/newexercise"
)

func main() {
	labkit.Serve(map[string]labkit.Program{
		"server": labkit.Plain(newexercise.NewServer),
	})
}
