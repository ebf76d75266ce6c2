package paxos

import (
	"slices"
	"time"

	"labkit"

	"node/internal/contract"
)

const (
	heartbeatInterval = 200 * time.Millisecond
	leaderTimeout     = 700 * time.Millisecond
)

// A Heartbeat tells the other replicas that its sender is the leader.
type Heartbeat struct {
	Ballot contract.Ballot
}

// A Replica is the log's proposer and learner. It applies the chosen commands to its store.
type Replica struct {
	id        labkit.NodeID
	peers     []labkit.NodeID
	acceptors []labkit.NodeID
	store     Store
	// The store has the commands of all slots up to this one.
	applied int

	majority int
	round    int
	ballot   contract.Ballot
	promises map[labkit.NodeID]contract.LogPromise
	isLeader bool
	waiting  map[contract.GetOrAppend]labkit.Token
	timeout  time.Duration

	nextSlot int
	proposed map[int]contract.Batch
	votes    map[int]map[labkit.NodeID]bool
	chosen   map[int]contract.Batch

	// The other replica whose heartbeats are arriving, or "".
	leader labkit.NodeID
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
		majority:  len(acceptors)/2 + 1,
		ballot:    contract.NoBallot,
		promises:  map[labkit.NodeID]contract.LogPromise{},
		waiting:   map[contract.GetOrAppend]labkit.Token{},
		timeout:   minTimeout,
		nextSlot:  1,
		proposed:  map[int]contract.Batch{},
		votes:     map[int]map[labkit.NodeID]bool{},
		chosen:    map[int]contract.Batch{},
	}
}

// Start restores the round, so that no ballot is used twice.
func (r *Replica) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("round", &r.round)
}

// Handle proposes a request, or redirects its client if another replica is the leader.
func (r *Replica) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	if r.leader != "" {
		ctx.Reply(contract.NotLeader{Leader: r.leader}, token)
		return
	}
	command := request.(contract.GetOrAppend)
	wasIdle := len(r.waiting) == 0
	r.waiting[command] = token
	if r.isLeader {
		r.propose(ctx, []contract.Batch{{command}})
		if wasIdle {
			setRetryTimer(ctx, r.timeout)
		}
	} else if wasIdle {
		r.prepare(ctx)
	}
}

// Receive handles the acceptors' answers, and the heartbeats of another leader.
func (r *Replica) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case contract.LogPromise:
		if message.Ballot == r.ballot {
			r.countPromise(ctx, message, sender)
		}
	case contract.LogAccepted:
		if message.Ballot == r.ballot {
			r.countVotes(ctx, message.Slots, sender)
		}
	case contract.Rejected:
		r.round = max(r.round, message.Promised.Round)
	case Heartbeat:
		r.follow(ctx, message, sender)
	}
}

// TimerFired retries phase 1, sends a heartbeat, or forgets a silent leader.
func (r *Replica) TimerFired(ctx *labkit.Context, timer string) {
	switch {
	case timer == "retry" && len(r.waiting) > 0:
		r.timeout = min(2*r.timeout, maxTimeout)
		r.prepare(ctx)
	case timer == "heartbeat" && r.isLeader:
		r.sendHeartbeat(ctx)
	case timer == "leader":
		r.leader = ""
	}
}

// prepare starts phase 1 of a new ballot, for all slots that are not applied.
func (r *Replica) prepare(ctx *labkit.Context) {
	r.round++
	ctx.Persist("round", r.round)
	r.ballot = contract.Ballot{Round: r.round, Proposer: r.id}
	r.isLeader = false
	clear(r.promises)
	ctx.Send(contract.LogPrepare{Ballot: r.ballot, First: r.applied + 1}, r.acceptors...)
	setRetryTimer(ctx, r.timeout)
}

// countPromise makes this replica the leader at the promise that completes a majority.
func (r *Replica) countPromise(ctx *labkit.Context, promise contract.LogPromise, sender labkit.NodeID) {
	r.promises[sender] = promise
	if r.isLeader || len(r.promises) < r.majority {
		return
	}
	r.isLeader = true
	r.nextSlot = r.applied + 1
	clear(r.votes)
	batches := r.unfinished()
	for command := range r.waiting {
		batches = append(batches, contract.Batch{command})
	}
	r.propose(ctx, batches)
	r.sendHeartbeat(ctx)
}

// unfinished returns what the promises require in the slots after applied, with a no-op for each hole.
func (r *Replica) unfinished() []contract.Batch {
	highest := map[int]contract.LogProposal{}
	last := 0
	for _, promise := range r.promises {
		for slot, proposal := range promise.Accepted {
			if known, isKnown := highest[slot]; !isKnown || known.Ballot.Less(proposal.Ballot) {
				highest[slot] = proposal
			}
			last = max(last, slot)
		}
	}
	var batches []contract.Batch
	for slot := r.applied + 1; slot <= last; slot++ {
		batches = append(batches, highest[slot].Value)
	}
	return batches
}

// propose starts phase 2 for each batch, in the next free slots.
func (r *Replica) propose(ctx *labkit.Context, batches []contract.Batch) {
	values := map[int]contract.Batch{}
	for _, batch := range batches {
		values[r.nextSlot] = batch
		r.proposed[r.nextSlot] = batch
		r.nextSlot++
	}
	ctx.Send(contract.LogAccept{Ballot: r.ballot, Values: values}, r.acceptors...)
}

func (r *Replica) countVotes(ctx *labkit.Context, slots []int, sender labkit.NodeID) {
	for _, slot := range slots {
		if r.votes[slot] == nil {
			r.votes[slot] = map[labkit.NodeID]bool{}
		}
		r.votes[slot][sender] = true
		if len(r.votes[slot]) >= r.majority {
			r.chosen[slot] = r.proposed[slot]
		}
	}
	r.apply(ctx)
}

// apply executes the chosen slots in order, and replies to the clients that wait for their commands.
func (r *Replica) apply(ctx *labkit.Context) {
	for {
		batch, isChosen := r.chosen[r.applied+1]
		if !isChosen {
			return
		}
		r.applied++
		for _, command := range batch {
			result := r.store.execute(command)
			if token, isWaiting := r.waiting[command]; isWaiting {
				delete(r.waiting, command)
				ctx.Reply(result, token)
				r.timeout = minTimeout
				setRetryTimer(ctx, r.timeout)
			}
		}
	}
}

func (r *Replica) sendHeartbeat(ctx *labkit.Context) {
	ctx.Send(Heartbeat{Ballot: r.ballot}, r.peers...)
	ctx.SetTimer("heartbeat", heartbeatInterval)
}

// follow abandons this replica's ballot, unless it leads with a higher one, and redirects its clients.
func (r *Replica) follow(ctx *labkit.Context, heartbeat Heartbeat, sender labkit.NodeID) {
	if r.isLeader && heartbeat.Ballot.Less(r.ballot) {
		return
	}
	r.ballot = contract.NoBallot
	r.isLeader = false
	r.leader = sender
	ctx.SetTimer("leader", leaderTimeout)
	for _, token := range r.waiting {
		ctx.Reply(contract.NotLeader{Leader: sender}, token)
	}
	clear(r.waiting)
}
