package mapreduce

import (
	"labkit"

	"node/internal/contract"
)

// A Worker runs one task at a time.
type Worker struct {
	id labkit.NodeID
}

// NewWorker creates a worker. After a crash it is created again, with an empty memory.
func NewWorker(id labkit.NodeID, members []labkit.NodeID) *Worker {
	return &Worker{id: id}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (w *Worker) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Receive is called when a message from the coordinator or the store arrives.
func (w *Worker) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message.(type) {
	case Task:
		panic(labkit.NotImplemented{})
	case contract.Contents, contract.Appended, contract.Renamed:
		panic(labkit.NotImplemented{})
	}
}

// TimerFired is called when a timer that you set fires.
func (w *Worker) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}

// Handle is never called, because clients send no requests to a worker.
func (w *Worker) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {}
