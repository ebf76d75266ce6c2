package gossip

import (
	"labkit"

	"node/internal/contract"
)

// Counts has what each node has added. Messages are yours: change this one, and add others.
type Counts struct {
	Added map[labkit.NodeID]int
}

// A Counter is a number that every node can change, even alone. It is the node of stage GC.
type Counter struct {
	id    labkit.NodeID
	peers []labkit.NodeID
}

// NewCounter creates a node. After a crash it is created again, with an empty memory.
func NewCounter(id labkit.NodeID, members []labkit.NodeID) *Counter {
	return &Counter{id: id, peers: peersOf(id, members)}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (c *Counter) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Handle is called with a client's request. Reply to the token, now or in a later handler.
func (c *Counter) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	switch request.(type) {
	case contract.Add:
		panic(labkit.NotImplemented{})
	case contract.Read:
		panic(labkit.NotImplemented{})
	}
}

// Receive is called when a message from a peer arrives.
func (c *Counter) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	panic(labkit.NotImplemented{})
}

// TimerFired is called when a timer that you set fires.
func (c *Counter) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}
