// The job's functions and file names. Grading uses the course's copy of this file.

package contract

import (
	"fmt"
	"strconv"
	"strings"

	"labkit"
)

// The nodes that are not workers.
const (
	Store       labkit.NodeID = "n1"
	Coordinator labkit.NodeID = "n2"
)

// MaxAppendLines is the maximum number of lines in one Append.
const MaxAppendLines = 3

// InputName returns the name of a job's input. The index counts from 0.
func InputName(job, index int) string { return fmt.Sprintf("in-%d-%d", job, index) }

// OutputName returns the name of a job's output for a partition.
func OutputName(job, partition int) string { return fmt.Sprintf("out-%d-%d", job, partition) }

// A KeyValue is one result of the map function. Neither field contains a space.
type KeyValue struct {
	Key   string
	Value string
}

// MapLine is the map function. It returns the keys and values for a line of an input.
func MapLine(line string) []KeyValue {
	var pairs []KeyValue
	for _, word := range strings.Fields(line) {
		pairs = append(pairs, KeyValue{Key: word, Value: "1"})
	}
	return pairs
}

// ReduceKey is the reduce function. It returns the output's line for a key and all its values.
// It panics if a value is not a number.
func ReduceKey(key string, values []string) string {
	sum := 0
	for _, value := range values {
		count, err := strconv.Atoi(value)
		if err != nil {
			panic(fmt.Errorf("ReduceKey(%q): the value %q is not a number", key, value))
		}
		sum += count
	}
	return fmt.Sprintf("%s %d", key, sum)
}

// PartitionOf returns the partition, from 0 to reduces-1, whose output has this key.
func PartitionOf(key string, reduces int) int {
	sum := 0
	for _, b := range []byte(key) {
		sum += int(b)
	}
	return sum % reduces
}
