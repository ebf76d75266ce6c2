package paxos

import (
	"strconv"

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

// Start restores the promise and the votes. Each vote's key is the number of its slot.
func (a *LogAcceptor) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("promised", &a.promised)
	for _, key := range disk.Keys() {
		if slot, err := strconv.Atoi(key); err == nil {
			var proposal contract.LogProposal
			disk.Load(key, &proposal)
			a.accepted[slot] = proposal
		}
	}
}

// Receive answers a prepare or an accept. Accepting a ballot also promises it.
func (a *LogAcceptor) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case contract.LogPrepare:
		if a.promise(ctx, message.Ballot, sender) {
			a.report(ctx, message, sender)
		}
	case contract.LogAccept:
		if a.promise(ctx, message.Ballot, sender) {
			a.accept(ctx, message, sender)
		}
	}
}

// TimerFired is called when a timer that you set fires.
func (a *LogAcceptor) TimerFired(ctx *labkit.Context, timer string) {}

// Handle is never called, because clients send no requests to an acceptor.
func (a *LogAcceptor) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {}

// promise promises a ballot. If a higher one is promised, it sends a rejection and returns false.
func (a *LogAcceptor) promise(ctx *labkit.Context, ballot contract.Ballot, sender labkit.NodeID) bool {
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

// report sends the votes of all slots that a prepare asks for.
func (a *LogAcceptor) report(ctx *labkit.Context, prepare contract.LogPrepare, sender labkit.NodeID) {
	reported := map[int]contract.LogProposal{}
	for slot, proposal := range a.accepted {
		if slot >= prepare.First {
			reported[slot] = proposal
		}
	}
	ctx.Send(contract.LogPromise{Ballot: prepare.Ballot, First: prepare.First, Accepted: reported}, sender)
}

// accept persists a vote for each slot, and then acknowledges them all.
func (a *LogAcceptor) accept(ctx *labkit.Context, accept contract.LogAccept, sender labkit.NodeID) {
	var slots []int
	for slot, value := range accept.Values {
		a.accepted[slot] = contract.LogProposal{Ballot: accept.Ballot, Value: value}
		ctx.Persist(strconv.Itoa(slot), a.accepted[slot])
		slots = append(slots, slot)
	}
	ctx.Send(contract.LogAccepted{Ballot: accept.Ballot, Slots: slots}, sender)
}
