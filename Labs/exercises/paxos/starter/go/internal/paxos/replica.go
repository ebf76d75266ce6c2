package paxos

import (
	"slices"

	"labkit"

	"node/internal/contract"
)

// A Replica is the log's proposer and learner. It applies the chosen commands to its store.
type Replica struct {
	id        labkit.NodeID
	peers     []labkit.NodeID
	acceptors []labkit.NodeID
	store     Store
	// The store has the commands of all slots up to this one.
	applied int
}

// NewReplica creates a replica. After a crash it is created again, with an empty memory.
func NewReplica(id labkit.NodeID, members []labkit.NodeID) *Replica {
	isSelf := func(node labkit.NodeID) bool { return node == id }
	acceptors := contract.AcceptorsOf(members)
	return &Replica{
		id:        id,
		peers:     slices.DeleteFunc(slices.Clone(contract.Proposers), isSelf),
		acceptors: acceptors,
		store:     newStore(),
	}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (r *Replica) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Handle is called with a client's Get or Append. Reply to the token, now or in a later handler.
// To put the request into a contract.Batch, convert it with request.(contract.GetOrAppend).
func (r *Replica) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	panic(labkit.NotImplemented{})
}

// Receive is called when a message from an acceptor or another replica arrives.
func (r *Replica) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message.(type) {
	case contract.LogPromise:
		panic(labkit.NotImplemented{})
	case contract.LogAccepted:
		panic(labkit.NotImplemented{})
	case contract.Rejected:
		panic(labkit.NotImplemented{})
	}
}

// TimerFired is called when a timer that you set fires.
func (r *Replica) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}
