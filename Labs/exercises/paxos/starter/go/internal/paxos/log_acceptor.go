package paxos

import (
	"labkit"

	"node/internal/contract"
)

// A LogAcceptor is the acceptor of all slots of the log.
type LogAcceptor struct {
	promised contract.Ballot
	// The last accepted proposal of each slot.
	accepted map[int]contract.LogProposal
}

// NewLogAcceptor creates an acceptor. After a crash it is created again, with an empty memory.
func NewLogAcceptor(id labkit.NodeID, members []labkit.NodeID) *LogAcceptor {
	return &LogAcceptor{promised: contract.NoBallot, accepted: map[int]contract.LogProposal{}}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (a *LogAcceptor) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Receive is called when a message from a replica arrives.
func (a *LogAcceptor) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message.(type) {
	case contract.LogPrepare:
		panic(labkit.NotImplemented{})
	case contract.LogAccept:
		panic(labkit.NotImplemented{})
	}
}

// TimerFired is called when a timer that you set fires.
func (a *LogAcceptor) TimerFired(ctx *labkit.Context, timer string) {}

// Handle is never called, because clients send no requests to an acceptor.
func (a *LogAcceptor) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {}
