package paxos

import (
	"labkit"

	"node/internal/contract"
)

// An Acceptor is the acceptor of a single decree.
type Acceptor struct {
	promised contract.Ballot
	// Nil until the acceptor accepts a proposal.
	accepted *contract.Proposal
}

// NewAcceptor creates an acceptor. After a crash it is created again, with an empty memory.
func NewAcceptor(id labkit.NodeID, members []labkit.NodeID) *Acceptor {
	return &Acceptor{promised: contract.NoBallot}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (a *Acceptor) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Receive is called when a message from a proposer arrives.
func (a *Acceptor) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message.(type) {
	case contract.Prepare:
		panic(labkit.NotImplemented{})
	case contract.Accept:
		panic(labkit.NotImplemented{})
	}
}

// TimerFired is called when a timer that you set fires.
func (a *Acceptor) TimerFired(ctx *labkit.Context, timer string) {}

// Handle is never called, because clients send no requests to an acceptor.
func (a *Acceptor) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {}
