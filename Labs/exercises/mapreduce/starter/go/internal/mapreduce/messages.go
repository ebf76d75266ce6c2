// Package mapreduce has a coordinator and the workers that run its tasks. Add files as you like.
package mapreduce

// These are the messages between your coordinator and your workers. Change them and add more as you like.

// A Task is one map or reduce task of a job.
type Task struct {
	Job int
	// Phase is "map" or "reduce".
	Phase string
	// Index is the number of the input or of the partition.
	Index   int
	Maps    int
	Reduces int
}
