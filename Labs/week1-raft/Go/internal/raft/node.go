// Package raft has Raft, and a key-value service on top of it.
//
// Numbers such as 5.2 refer to the sections of Ongaro and Ousterhout, "In Search of an
// Understandable Consensus Algorithm" (extended version).
package raft

import (
	"fmt"

	"labkit"

	"node/internal/contract"
)

const (
	electionTimer  = "election"
	heartbeatTimer = "heartbeat"
)

// Raft is a Raft node.
//
// Fill in the methods that panic with NotImplemented. Stage 1A needs Start, TimerFired, the two
// RequestVote handlers, and enough of the two AppendEntries handlers for heartbeats and their
// replies.
type Raft struct {
	id    labkit.NodeID
	peers []labkit.NodeID

	// Persistent state on all nodes: it must survive a crash (Figure 2).
	currentTerm int
	votedFor    labkit.NodeID // "" if this node has not voted in this term.
	log         []LogEntry

	// Volatile state on all nodes: a restart resets it, and you need not persist it (Figure 2).
	role        contract.Role
	leader      labkit.NodeID // "" if this node knows no leader.
	commitIndex int
	lastApplied int
}

// NewRaft creates a node. After a crash it is created again, with an empty memory.
func NewRaft(id labkit.NodeID, members []labkit.NodeID) *Raft {
	r := &Raft{id: id, role: contract.RoleFollower}
	for _, member := range members {
		if member != id {
			r.peers = append(r.peers, member)
		}
	}
	return r
}

// NewElasticRaft creates the node for stage 1F. To enable a feature such as pre-vote only in 1F,
// set an option here.
func NewElasticRaft(id labkit.NodeID, members []labkit.NodeID) *Raft {
	return NewRaft(id, members)
}

// Status is what the checkers read after every handler.
func (r *Raft) Status() contract.RaftStatus {
	return contract.RaftStatus{
		Role:        r.role,
		Term:        r.currentTerm,
		Vote:        r.votedFor,
		Leader:      r.leader,
		CommitIndex: r.commitIndex,
		LastIndex:   len(r.log),
	}
}

// Entry returns the term and digest of an entry, or false if it is not in the log. Log indices
// start at 1, as in the paper.
func (r *Raft) Entry(index int) (labkit.EntryMark, bool) {
	if index < 1 || index > len(r.log) {
		return labkit.EntryMark{}, false
	}
	entry := r.log[index-1]
	mark := labkit.EntryMark{Term: entry.Term}
	if entry.Command != nil {
		mark.Digest = entry.Command.ID
	}
	return mark, true
}

// Events

// Start is called on the first start and after every crash.
//
// Restore the persisted state (the term and vote from stage 1A on, the log from 1C on), and set
// the election timer.
func (r *Raft) Start(ctx *labkit.Context, disk labkit.Disk) {
	panic(labkit.NotImplemented{})
}

// TimerFired is called when a timer that you set fires.
func (r *Raft) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}

// Receive is called when a message from another node arrives.
func (r *Raft) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case AppendEntries:
		r.onAppendEntries(ctx, message, sender)
	case AppendEntriesReply:
		r.onAppendEntriesReply(ctx, message, sender)
	case RequestVote:
		r.onRequestVote(ctx, message, sender)
	case RequestVoteReply:
		r.onRequestVoteReply(ctx, message, sender)
	default:
		panic(labkit.NotImplemented{Task: fmt.Sprintf("Receive(%T)", message)})
	}
}

// Handle is called when a request from a client or an administrator arrives.
func (r *Raft) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	if command, isCommand := request.(contract.Command); isCommand {
		r.Propose(ctx, command, token)
	} else {
		r.Administer(ctx, request, token)
	}
}

// Propose is called when a client proposes a command (stage 1B).
func (r *Raft) Propose(ctx *labkit.Context, command contract.Command, token labkit.Token) {
	panic(labkit.NotImplemented{})
}

// Compact is called with the state machine's state at an index (stage 1D). Store that snapshot,
// and discard the log up to there.
func (r *Raft) Compact(ctx *labkit.Context, index int, snapshot []byte) {
	panic(labkit.NotImplemented{})
}

// Administer is called with a contract.AddMember, RemoveMember or TransferLeadership (stage 1F).
func (r *Raft) Administer(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	panic(labkit.NotImplemented{})
}

// RequestVote (5.2, 5.4.1)

func (r *Raft) onRequestVote(ctx *labkit.Context, request RequestVote, candidate labkit.NodeID) {
	panic(labkit.NotImplemented{})
}

func (r *Raft) onRequestVoteReply(ctx *labkit.Context, reply RequestVoteReply, voter labkit.NodeID) {
	panic(labkit.NotImplemented{})
}

// AppendEntries (5.3)

func (r *Raft) onAppendEntries(ctx *labkit.Context, request AppendEntries, leader labkit.NodeID) {
	panic(labkit.NotImplemented{})
}

func (r *Raft) onAppendEntriesReply(ctx *labkit.Context, reply AppendEntriesReply, follower labkit.NodeID) {
	panic(labkit.NotImplemented{})
}
