package mapreduce

import (
	"labkit"

	"node/internal/contract"
)

// A Coordinator hands out tasks.
type Coordinator struct {
	workers []labkit.NodeID
}

// NewCoordinator creates the coordinator. After a crash it is created again, with an empty memory.
func NewCoordinator(id labkit.NodeID, members []labkit.NodeID) *Coordinator {
	return &Coordinator{workers: members[1:]}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (c *Coordinator) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Handle is called with a client's request. Reply to the token, now or in a later handler.
func (c *Coordinator) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	switch request.(type) {
	case contract.Submit:
		panic(labkit.NotImplemented{})
	}
}

// Receive is called when a message from a worker arrives.
func (c *Coordinator) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	panic(labkit.NotImplemented{})
}

// TimerFired is called when a timer that you set fires.
func (c *Coordinator) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}
