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

// Start restores the promise and the vote.
func (a *Acceptor) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("promised", &a.promised)
	disk.Load("accepted", &a.accepted)
}

// Receive answers a prepare or an accept. Accepting a ballot also promises it.
func (a *Acceptor) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case contract.Prepare:
		if a.promise(ctx, message.Ballot, sender) {
			ctx.Send(contract.Promise{Ballot: message.Ballot, Accepted: a.accepted}, sender)
		}
	case contract.Accept:
		if a.promise(ctx, message.Ballot, sender) {
			a.accepted = &contract.Proposal{Ballot: message.Ballot, Value: message.Value}
			ctx.Persist("accepted", a.accepted)
			ctx.Send(contract.Accepted{Ballot: message.Ballot}, sender)
		}
	}
}

// TimerFired is called when a timer that you set fires.
func (a *Acceptor) TimerFired(ctx *labkit.Context, timer string) {}

// Handle is never called, because clients send no requests to an acceptor.
func (a *Acceptor) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {}

// promise promises a ballot. If a higher one is promised, it sends a rejection and returns false.
func (a *Acceptor) promise(ctx *labkit.Context, ballot contract.Ballot, sender labkit.NodeID) bool {
	if ballot.Less(a.promised) {
		ctx.Send(contract.Rejected{Ballot: ballot, Promised: a.promised}, sender)
		return false
	}
	if a.promised.Less(ballot) {
		a.promised = ballot
		ctx.Persist("promised", a.promised)
	}
	return true
}
