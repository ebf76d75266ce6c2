package mapreduce

import (
	"fmt"
	"strings"

	"node/internal/contract"
)

func intermediateName(job, index, partition int) string {
	return fmt.Sprintf("mid-%d-%d-%d", job, index, partition)
}

// sources returns the names of the files that a task reads.
func sources(task Task) []string {
	if task.Phase == "map" {
		return []string{contract.InputName(task.Job, task.Index)}
	}
	names := make([]string, task.Maps)
	for index := range names {
		names[index] = intermediateName(task.Job, index, task.Index)
	}
	return names
}

// run turns the lines that a task has read into the files that it writes, by their names.
func run(task Task, lines []string) map[string][]string {
	if task.Phase == "map" {
		return runMap(task, lines)
	}
	return runReduce(task, lines)
}

func runMap(task Task, lines []string) map[string][]string {
	files := map[string][]string{}
	for _, line := range lines {
		for _, pair := range contract.MapLine(line) {
			name := intermediateName(task.Job, task.Index, contract.PartitionOf(pair.Key, task.Reduces))
			files[name] = append(files[name], pair.Key+" "+pair.Value)
		}
	}
	return files
}

func runReduce(task Task, lines []string) map[string][]string {
	groups := map[string][]string{}
	for _, line := range lines {
		key, value, _ := strings.Cut(line, " ")
		groups[key] = append(groups[key], value)
	}
	var results []string
	for key, values := range groups {
		results = append(results, contract.ReduceKey(key, values))
	}
	return map[string][]string{contract.OutputName(task.Job, task.Index): results}
}
