package paxos

import (
	"time"

	"labkit"

	"node/internal/contract"
)

// A Proposer is the proposer of a single decree. It also learns the result, and tells its clients.
type Proposer struct {
	id        labkit.NodeID
	acceptors []labkit.NodeID
	majority  int
	round     int
	ballot    contract.Ballot
	value     string
	// The proposal that each promise of the current ballot has reported, or nil.
	promises map[labkit.NodeID]*contract.Proposal
	votes    map[labkit.NodeID]bool
	// Whether value is chosen.
	isChosen bool
	waiting  []labkit.Token
	timeout  time.Duration
}

// NewProposer creates a proposer. After a crash it is created again, with an empty memory.
func NewProposer(id labkit.NodeID, members []labkit.NodeID) *Proposer {
	acceptors := contract.AcceptorsOf(members)
	return &Proposer{
		id:        id,
		acceptors: acceptors,
		majority:  len(acceptors)/2 + 1,
		ballot:    contract.NoBallot,
		promises:  map[labkit.NodeID]*contract.Proposal{},
		votes:     map[labkit.NodeID]bool{},
		timeout:   minTimeout,
	}
}

// Start restores the round, so that no ballot is used twice.
func (p *Proposer) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("round", &p.round)
}

// Handle replies at once if the value is chosen. Otherwise, the first request starts a ballot.
func (p *Proposer) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	if p.isChosen {
		ctx.Reply(contract.Chosen{Value: p.value}, token)
		return
	}
	p.waiting = append(p.waiting, token)
	if len(p.waiting) == 1 {
		p.value = request.(contract.Propose).Value
		p.prepare(ctx)
	}
}

// Receive counts the answers to the current ballot, and learns of higher rounds from rejections.
func (p *Proposer) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case contract.Promise:
		if message.Ballot == p.ballot {
			p.countPromise(ctx, message, sender)
		}
	case contract.Accepted:
		if message.Ballot == p.ballot {
			p.countVote(ctx, sender)
		}
	case contract.Rejected:
		p.round = max(p.round, message.Promised.Round)
	}
}

// TimerFired starts the next ballot, with a longer timeout.
func (p *Proposer) TimerFired(ctx *labkit.Context, timer string) {
	p.timeout = min(2*p.timeout, maxTimeout)
	p.prepare(ctx)
}

// prepare starts phase 1 of a new ballot.
func (p *Proposer) prepare(ctx *labkit.Context) {
	p.round++
	ctx.Persist("round", p.round)
	p.ballot = contract.Ballot{Round: p.round, Proposer: p.id}
	clear(p.promises)
	clear(p.votes)
	ctx.Send(contract.Prepare{Ballot: p.ballot}, p.acceptors...)
	setRetryTimer(ctx, p.timeout)
}

// countPromise starts phase 2 at the promise that completes a majority, and ignores later ones.
func (p *Proposer) countPromise(ctx *labkit.Context, promise contract.Promise, sender labkit.NodeID) {
	if len(p.promises) >= p.majority {
		return
	}
	p.promises[sender] = promise.Accepted
	if len(p.promises) < p.majority {
		return
	}
	highest := contract.NoBallot
	for _, reported := range p.promises {
		if reported != nil && highest.Less(reported.Ballot) {
			highest, p.value = reported.Ballot, reported.Value
		}
	}
	ctx.Send(contract.Accept{Ballot: p.ballot, Value: p.value}, p.acceptors...)
}

// countVote replies to all waiting clients once a majority has accepted.
func (p *Proposer) countVote(ctx *labkit.Context, sender labkit.NodeID) {
	p.votes[sender] = true
	if len(p.votes) < p.majority {
		return
	}
	p.isChosen = true
	ctx.CancelTimer("retry")
	for _, token := range p.waiting {
		ctx.Reply(contract.Chosen{Value: p.value}, token)
	}
	p.waiting = nil
}
