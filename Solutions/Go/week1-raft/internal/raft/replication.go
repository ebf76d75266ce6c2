package raft

import (
	"labkit"

	"node/internal/contract"
)

// Replication on the leader (5.3, 5.4.2)

func (r *Raft) append(ctx *labkit.Context, entry LogEntry) {
	r.log.append(entry)
	r.persistLog(ctx)
}

// appendNoOp appends an entry without a command. Once it commits, a new leader knows which earlier
// entries are committed (8).
func (r *Raft) appendNoOp(ctx *labkit.Context) {
	r.append(ctx, LogEntry{Term: r.currentTerm})
	r.replicate(ctx)
}

func (r *Raft) replicate(ctx *labkit.Context) {
	for _, peer := range r.log.config.peers {
		r.sendEntries(ctx, peer)
	}
	// A cluster of one node gets no replies.
	r.advanceCommitIndex(ctx)
}

func (r *Raft) sendHeartbeats(ctx *labkit.Context) {
	r.round++
	for _, peer := range r.log.config.peers {
		r.sendEntries(ctx, peer)
	}
	ctx.SetTimer(heartbeatTimer, heartbeatInterval)
}

// confirmedRound returns the last round that a majority answered. No newer leader existed when it began.
func (r *Raft) confirmedRound() int {
	return r.log.config.reachedByMajority(r.answeredRound, r.round)
}

// sendEntries sends each entry once. If it is lost, the peer rejects the next heartbeat.
func (r *Raft) sendEntries(ctx *labkit.Context, peer labkit.NodeID) {
	lastIndex := r.log.lastIndex()
	prevIndex := lastIndex
	if next, isKnown := r.nextIndex[peer]; isKnown {
		prevIndex = next - 1
	}
	prevTerm := r.log.termAt(prevIndex)
	if prevTerm == unknownTerm {
		ctx.Send(InstallSnapshot{Term: r.currentTerm, Snapshot: r.log.snapshot, Round: r.round}, peer)
		return
	}
	request := AppendEntries{
		Term:         r.currentTerm,
		PrevLogIndex: prevIndex,
		PrevLogTerm:  prevTerm,
		Entries:      r.log.between(prevIndex, lastIndex),
		LeaderCommit: r.commitIndex,
		Round:        r.round,
	}
	ctx.Send(request, peer)
	r.nextIndex[peer] = lastIndex + 1
}

func (r *Raft) onAppendEntriesReply(ctx *labkit.Context, reply AppendEntriesReply, follower labkit.NodeID) {
	if r.role != contract.RoleLeader || reply.Term != r.currentTerm {
		return
	}
	r.heardFrom[follower] = true
	r.answeredRound[follower] = max(reply.Round, r.answeredRound[follower])
	matched := r.matchIndex[follower]
	if !reply.Success {
		// A late rejection may ask for entries that the follower is known to have.
		if retryIndex := max(reply.MatchIndex, matched) + 1; retryIndex < r.nextIndex[follower] {
			r.nextIndex[follower] = retryIndex
			r.sendEntries(ctx, follower)
		}
		return
	}
	if reply.MatchIndex > matched {
		r.matchIndex[follower] = reply.MatchIndex
		r.nextIndex[follower] = max(reply.MatchIndex+1, r.nextIndex[follower])
		r.advanceCommitIndex(ctx)
	}
	if r.transferTarget != "" {
		r.transferIfReady(ctx)
	}
}

// advanceCommitIndex commits what a majority has, but counts replicas only for entries of this term.
func (r *Raft) advanceCommitIndex(ctx *labkit.Context) {
	index := r.log.config.reachedByMajority(r.matchIndex, r.log.lastIndex())
	if index > r.commitIndex && r.log.termAt(index) == r.currentTerm {
		r.commit(ctx, index)
		if r.isOutsideCluster() {
			r.becomeFollower(ctx)
		}
	}
}

// Replication on a follower (5.3, 7)

func (r *Raft) onAppendEntries(ctx *labkit.Context, request AppendEntries, leader labkit.NodeID) {
	if !r.acceptLeader(ctx, leader, request.Term) {
		return
	}
	prevIndex := request.PrevLogIndex
	// Entries in the snapshot are committed, so they match the leader's.
	if prevIndex >= r.log.snapshot.Index && r.log.termAt(prevIndex) != request.PrevLogTerm {
		hint := r.indexBeforeConflict(prevIndex)
		ctx.Send(AppendEntriesReply{Term: r.currentTerm, Success: false, MatchIndex: hint, Round: request.Round}, leader)
		return
	}
	if r.log.merge(prevIndex, request.Entries) {
		r.persistLog(ctx)
	}
	// The request proves that the logs match up to here, and no further (Figure 2).
	lastNew := prevIndex + len(request.Entries)
	if index := min(request.LeaderCommit, lastNew); index > r.commitIndex {
		r.commit(ctx, index)
	}
	ctx.Send(AppendEntriesReply{Term: r.currentTerm, Success: true, MatchIndex: lastNew, Round: request.Round}, leader)
}

// indexBeforeConflict skips the whole conflicting term, so that catching up takes few round trips.
func (r *Raft) indexBeforeConflict(prevIndex int) int {
	term := r.log.termAt(prevIndex)
	if term == unknownTerm {
		return r.log.lastIndex()
	}
	index := prevIndex - 1
	for index > r.commitIndex && r.log.termAt(index) == term {
		index--
	}
	return index
}

func (r *Raft) onInstallSnapshot(ctx *labkit.Context, request InstallSnapshot, leader labkit.NodeID) {
	if !r.acceptLeader(ctx, leader, request.Term) {
		return
	}
	index := request.Snapshot.Index
	// An older snapshot would roll the state machine back.
	if index > r.commitIndex {
		r.log.install(request.Snapshot)
		r.persistLog(ctx)
		r.restoreSnapshot(ctx)
	}
	ctx.Send(AppendEntriesReply{Term: r.currentTerm, Success: true, MatchIndex: index, Round: request.Round}, leader)
}

// Outputs for the state machine

func (r *Raft) commit(ctx *labkit.Context, index int) {
	r.commitIndex = index
	for _, entry := range r.log.between(r.lastApplied, index) {
		r.lastApplied++
		ctx.Output(contract.Applied{Index: r.lastApplied, Term: entry.Term, Command: entry.Command})
	}
}

func (r *Raft) restoreSnapshot(ctx *labkit.Context) {
	snapshot := r.log.snapshot
	r.commitIndex, r.lastApplied = snapshot.Index, snapshot.Index
	ctx.Output(contract.Restored{Index: snapshot.Index, Snapshot: snapshot.Data})
}
