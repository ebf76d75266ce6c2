// Package raft has Raft, and a key-value service on top of it.
//
// Numbers such as 5.2 refer to the sections of Ongaro and Ousterhout, "In Search of an
// Understandable Consensus Algorithm" (extended version), and "thesis" to Ongaro's dissertation.
package raft

import (
	"time"

	"labkit"

	"node/internal/contract"
)

const (
	electionTimer  = "election"
	heartbeatTimer = "heartbeat"
	quorumTimer    = "quorum"
	transferTimer  = "transfer"
)

const (
	heartbeatInterval  = 50 * time.Millisecond
	minElectionTimeout = 150 * time.Millisecond
	maxElectionTimeout = 300 * time.Millisecond
)

// Raft is a Raft node.
type Raft struct {
	id          labkit.NodeID
	usesPreVote bool

	// Persistent state on all nodes (Figure 2).
	currentTerm int
	votedFor    labkit.NodeID
	log         *raftLog

	// Volatile state on all nodes.
	role   contract.Role
	leader labkit.NodeID
	// The uptime until which the leader that was last heard counts as running.
	leaderLiveUntil time.Duration
	commitIndex     int
	lastApplied     int

	// Volatile state during an election.
	preVotes nodeSet
	votes    nodeSet

	// Volatile state on leaders.
	nextIndex      map[labkit.NodeID]int
	matchIndex     map[labkit.NodeID]int
	round          int
	answeredRound  map[labkit.NodeID]int
	heardFrom      nodeSet
	transferTarget labkit.NodeID
}

// NewRaft creates a node. After a crash it is created again, with an empty memory.
func NewRaft(id labkit.NodeID, members []labkit.NodeID) *Raft {
	return &Raft{
		id:       id,
		log:      newLog(id, Snapshot{Members: members}, nil),
		role:     contract.RoleFollower,
		preVotes: nodeSet{},
		votes:    nodeSet{},
	}
}

// NewElasticRaft creates the node for stage 1F, which uses pre-vote.
func NewElasticRaft(id labkit.NodeID, members []labkit.NodeID) *Raft {
	r := NewRaft(id, members)
	r.usesPreVote = true
	return r
}

// Status is what the checkers read after every handler.
func (r *Raft) Status() contract.RaftStatus {
	return contract.RaftStatus{
		Role:          r.role,
		Term:          r.currentTerm,
		Vote:          r.votedFor,
		Leader:        r.leader,
		CommitIndex:   r.commitIndex,
		LastIndex:     r.log.lastIndex(),
		SnapshotIndex: r.log.snapshot.Index,
		Members:       r.log.config.members,
	}
}

// Entry returns the term and digest of an entry, or false if it is not in the log.
func (r *Raft) Entry(index int) (labkit.EntryMark, bool) {
	entry, isPresent := r.log.get(index)
	return entry.mark(), isPresent
}

// Events

// Start is called on the first start and after every crash.
func (r *Raft) Start(ctx *labkit.Context, disk labkit.Disk) {
	var saved termAndVote
	disk.Load("termAndVote", &saved)
	r.currentTerm, r.votedFor = saved.term, saved.vote
	var log savedLog
	if disk.Load("log", &log) {
		r.log = newLog(r.id, log.snapshot, log.entries)
	}
	if r.log.snapshot.Index > 0 {
		r.restoreSnapshot(ctx)
	}
	r.resetElectionTimer(ctx)
}

// TimerFired is called when a timer fires.
func (r *Raft) TimerFired(ctx *labkit.Context, timer string) {
	switch timer {
	case heartbeatTimer:
		r.sendHeartbeats(ctx)
	case quorumTimer:
		r.checkQuorum(ctx)
	case electionTimer:
		r.onElectionTimeout(ctx)
	case transferTimer:
		r.transferTarget = ""
	}
}

// Receive is called when a message from another node arrives.
func (r *Raft) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	if term := message.(Message).senderTerm(); term > r.currentTerm {
		r.enterTerm(ctx, term)
	}
	switch message := message.(type) {
	case AppendEntries:
		r.onAppendEntries(ctx, message, sender)
	case AppendEntriesReply:
		r.onAppendEntriesReply(ctx, message, sender)
	case RequestVote:
		r.onRequestVote(ctx, message, sender)
	case RequestVoteReply:
		r.onRequestVoteReply(ctx, message, sender)
	case PreVote:
		r.onPreVote(ctx, message, sender)
	case PreVoteReply:
		r.onPreVoteReply(ctx, message, sender)
	case InstallSnapshot:
		r.onInstallSnapshot(ctx, message, sender)
	case TimeoutNow:
		r.onTimeoutNow(ctx, message)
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

// Propose is called when a client proposes a command.
func (r *Raft) Propose(ctx *labkit.Context, command contract.Command, token labkit.Token) {
	switch {
	case r.role != contract.RoleLeader:
		ctx.Reply(contract.NotLeader{Hint: r.leader}, token)
	case r.transferTarget != "":
		ctx.Reply(contract.Refused{}, token)
	default:
		r.append(ctx, LogEntry{Term: r.currentTerm, Command: &command})
		ctx.Reply(contract.Accepted{Index: r.log.lastIndex(), Term: r.currentTerm}, token)
		r.replicate(ctx)
	}
}

// Compact replaces the log up to an index with the state machine's snapshot.
func (r *Raft) Compact(ctx *labkit.Context, index int, snapshot []byte) {
	if entry, isPresent := r.log.get(index); isPresent && index <= r.lastApplied {
		members := r.log.configAt(index).members
		r.log.install(Snapshot{Index: index, Term: entry.Term, Members: members, Data: snapshot})
		r.persistLog(ctx)
	}
}

// Administer is called with a membership change or a leadership transfer.
func (r *Raft) Administer(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	if r.role != contract.RoleLeader {
		ctx.Reply(contract.NotLeader{Hint: r.leader}, token)
		return
	}
	members := r.log.config.members
	switch request := request.(type) {
	case contract.AddMember:
		r.changeMembers(ctx, append(without(members, request.Node), request.Node), token)
	case contract.RemoveMember:
		r.changeMembers(ctx, without(members, request.Node), token)
	case contract.TransferLeadership:
		r.startTransfer(ctx, request.Node, token)
	}
}

// Persistence. Each pair is one write, so that a crash cannot separate its halves.

type termAndVote struct {
	term int
	vote labkit.NodeID
}

type savedLog struct {
	snapshot Snapshot
	entries  []LogEntry
}

func (r *Raft) persistTermAndVote(ctx *labkit.Context) {
	ctx.Persist("termAndVote", termAndVote{r.currentTerm, r.votedFor})
}

func (r *Raft) persistLog(ctx *labkit.Context) {
	ctx.Persist("log", savedLog{r.log.snapshot, r.log.entries})
}
