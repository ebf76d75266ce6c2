package paxos

import (
	"labkit"

	"node/internal/contract"
)

// A Proposer is the proposer of a single decree. It also learns the result, and tells its clients.
type Proposer struct {
	id        labkit.NodeID
	acceptors []labkit.NodeID
}

// NewProposer creates a proposer. After a crash it is created again, with an empty memory.
func NewProposer(id labkit.NodeID, members []labkit.NodeID) *Proposer {
	return &Proposer{id: id, acceptors: contract.AcceptorsOf(members)}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (p *Proposer) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Handle is called with a client's request. Reply to the token, now or in a later handler.
func (p *Proposer) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	switch request.(type) {
	case contract.Propose:
		panic(labkit.NotImplemented{})
	}
}

// Receive is called when a message from an acceptor arrives.
func (p *Proposer) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message.(type) {
	case contract.Promise:
		panic(labkit.NotImplemented{})
	case contract.Accepted:
		panic(labkit.NotImplemented{})
	case contract.Rejected:
		panic(labkit.NotImplemented{})
	}
}

// TimerFired is called when a timer that you set fires.
func (p *Proposer) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}
