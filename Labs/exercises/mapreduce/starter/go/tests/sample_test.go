// These tests call your handlers directly, so a debugger works here. Run them with: go test ./...
package tests

import (
	"reflect"
	"testing"

	"labkit"

	"node/internal/contract"
	"node/internal/mapreduce"
)

var members = []labkit.NodeID{contract.Coordinator, "n3"}

// expect fails the test unless one of the effects has this message or reply.
func expect(t *testing.T, effects []labkit.Effect, value any) {
	t.Helper()
	for _, effect := range effects {
		if reflect.DeepEqual(effect.Value, value) {
			return
		}
	}
	t.Errorf("expected %#v, but saw %+v", value, effects)
}

func TestTheCoordinatorAcceptsAJob(t *testing.T) {
	coordinator := mapreduce.NewCoordinator(contract.Coordinator, members)
	effects := labkit.Record(contract.Coordinator, func(ctx *labkit.Context) {
		coordinator.Start(ctx, labkit.Disk{})
		coordinator.Handle(ctx, contract.Submit{Job: 1, Maps: 1, Reduces: 1}, "c1#1")
	})
	expect(t, effects, contract.Accepted{})
}

func TestAWorkerReadsTheInput(t *testing.T) {
	worker := mapreduce.NewWorker("n3", members)
	effects := labkit.Record("n3", func(ctx *labkit.Context) {
		worker.Start(ctx, labkit.Disk{})
		worker.Receive(ctx, mapreduce.Task{Job: 1, Phase: "map", Maps: 1, Reduces: 1}, contract.Coordinator)
	})
	expect(t, effects, contract.Read{Names: []string{contract.InputName(1, 0)}})
}
