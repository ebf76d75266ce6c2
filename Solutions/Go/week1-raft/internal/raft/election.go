package raft

import (
	"time"

	"labkit"

	"node/internal/contract"
)

// Elections (5.2, 5.4.1)

// resetElectionTimer draws a new timeout every time, so that split votes do not repeat.
func (r *Raft) resetElectionTimer(ctx *labkit.Context) {
	timeout := ctx.RandInt(int(minElectionTimeout.Milliseconds()), int(maxElectionTimeout.Milliseconds()))
	ctx.SetTimer(electionTimer, time.Duration(timeout)*time.Millisecond)
}

func (r *Raft) onElectionTimeout(ctx *labkit.Context) {
	switch {
	case r.isOutsideCluster():
		r.resetElectionTimer(ctx)
	case r.usesPreVote:
		r.startPreVote(ctx)
	default:
		r.startElection(ctx)
	}
}

func (r *Raft) startElection(ctx *labkit.Context) {
	r.role = contract.RoleCandidate
	r.leader = ""
	clear(r.preVotes)
	clear(r.votes)
	r.currentTerm++
	r.votedFor = r.id
	r.persistTermAndVote(ctx)
	r.resetElectionTimer(ctx)
	request := RequestVote{Term: r.currentTerm, LastLogIndex: r.log.lastIndex(), LastLogTerm: r.log.lastTerm()}
	ctx.Send(request, r.log.config.peers...)
	r.countVote(ctx, r.id)
}

// onRequestVote grants at most one vote per term, and persists it before replying.
func (r *Raft) onRequestVote(ctx *labkit.Context, request RequestVote, candidate labkit.NodeID) {
	canVote := r.votedFor == "" || r.votedFor == candidate
	granted := request.Term == r.currentTerm && canVote && r.isUpToDate(request.LastLogIndex, request.LastLogTerm)
	if granted {
		r.votedFor = candidate
		r.persistTermAndVote(ctx)
		r.resetElectionTimer(ctx)
	}
	ctx.Send(RequestVoteReply{Term: r.currentTerm, VoteGranted: granted}, candidate)
}

// isUpToDate reports whether a candidate's log is at least as up-to-date as this node's.
func (r *Raft) isUpToDate(lastIndex, lastTerm int) bool {
	if lastTerm != r.log.lastTerm() {
		return lastTerm > r.log.lastTerm()
	}
	return lastIndex >= r.log.lastIndex()
}

func (r *Raft) onRequestVoteReply(ctx *labkit.Context, reply RequestVoteReply, voter labkit.NodeID) {
	if r.role == contract.RoleCandidate && reply.Term == r.currentTerm && reply.VoteGranted {
		r.countVote(ctx, voter)
	}
}

func (r *Raft) countVote(ctx *labkit.Context, voter labkit.NodeID) {
	r.votes[voter] = true
	if r.log.config.isMajority(r.votes) {
		r.becomeLeader(ctx)
	}
}

// Pre-vote (thesis, 9.6). A node that cannot win does not force the others into a new term.

func (r *Raft) startPreVote(ctx *labkit.Context) {
	r.becomeFollower(ctx)
	r.resetElectionTimer(ctx)
	request := PreVote{Term: r.currentTerm, LastLogIndex: r.log.lastIndex(), LastLogTerm: r.log.lastTerm()}
	ctx.Send(request, r.log.config.peers...)
	r.countPreVote(ctx, r.id)
}

// onPreVote persists nothing, and can grant several nodes' requests, because a pre-vote is not binding.
func (r *Raft) onPreVote(ctx *labkit.Context, request PreVote, sender labkit.NodeID) {
	granted := request.Term == r.currentTerm && !r.hasLiveLeader(ctx.Uptime()) &&
		r.isUpToDate(request.LastLogIndex, request.LastLogTerm)
	ctx.Send(PreVoteReply{Term: r.currentTerm, VoteGranted: granted}, sender)
}

// hasLiveLeader reports whether a leader was heard within the minimum election timeout (thesis, 4.2.3).
func (r *Raft) hasLiveLeader(now time.Duration) bool {
	return r.role == contract.RoleLeader || now < r.leaderLiveUntil
}

func (r *Raft) onPreVoteReply(ctx *labkit.Context, reply PreVoteReply, voter labkit.NodeID) {
	if len(r.preVotes) > 0 && reply.Term == r.currentTerm && reply.VoteGranted {
		r.countPreVote(ctx, voter)
	}
}

func (r *Raft) countPreVote(ctx *labkit.Context, voter labkit.NodeID) {
	r.preVotes[voter] = true
	if r.log.config.isMajority(r.preVotes) {
		r.startElection(ctx)
	}
}
