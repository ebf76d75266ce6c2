// Package shards has the replicas of a sharded key-value store. Add files as you like.
package shards

import (
	"labkit"

	"node/internal/contract"
)

// A Replica is one replica of a group.
type Replica struct {
	group int
	log   labkit.NodeID
	state State
}

// NewReplica creates a replica. After a crash it is created again, with an empty memory.
func NewReplica(id labkit.NodeID, members []labkit.NodeID) *Replica {
	group := contract.GroupOf(id)
	return &Replica{
		group: group,
		log:   contract.LogOf(group),
		state: newState(group),
	}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (r *Replica) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Handle is called with a client's request. Reply to the token, now or in a later handler.
func (r *Replica) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	switch request.(type) {
	case contract.Get:
		panic(labkit.NotImplemented{})
	case contract.Append:
		panic(labkit.NotImplemented{})
	}
}

// Receive is called when a message from the log, the controller or another replica arrives.
// An entry comes back from the log with the type that you proposed, so use a type switch on it too.
func (r *Replica) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message.(type) {
	case contract.Committed:
		panic(labkit.NotImplemented{})
	case contract.Configuration:
		panic(labkit.NotImplemented{})
	}
}

// TimerFired is called when a timer that you set fires.
func (r *Replica) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}
