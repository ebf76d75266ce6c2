package gossip

import (
	"labkit"

	"node/internal/contract"
)

// A Rumor carries a value to a peer. Messages are yours: change this one, and add others.
type Rumor struct {
	Value int
}

// A Broadcaster gets every value to every node. It is the node of stages GA and GB.
type Broadcaster struct {
	id    labkit.NodeID
	peers []labkit.NodeID
	// The set of values that this node has delivered.
	known map[int]bool
}

// NewBroadcaster creates a node that knows no value.
func NewBroadcaster(id labkit.NodeID, members []labkit.NodeID) *Broadcaster {
	return &Broadcaster{id: id, peers: peersOf(id, members), known: map[int]bool{}}
}

// Start is called when the node starts.
func (b *Broadcaster) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Handle is called with a client's request. Reply to the token, now or in a later handler.
func (b *Broadcaster) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	switch request.(type) {
	case contract.Broadcast:
		panic(labkit.NotImplemented{})
	}
}

// Receive is called when a message from a peer arrives.
func (b *Broadcaster) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	panic(labkit.NotImplemented{})
}

// TimerFired is called when a timer that you set fires.
func (b *Broadcaster) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}
