package raft

import (
	"labkit"

	"node/internal/contract"
)

// Terms and roles (5.1)

func (r *Raft) enterTerm(ctx *labkit.Context, term int) {
	r.currentTerm = term
	r.votedFor = ""
	r.persistTermAndVote(ctx)
	r.becomeFollower(ctx)
}

// becomeFollower ends any leadership, election or pre-vote, and waits for a leader.
func (r *Raft) becomeFollower(ctx *labkit.Context) {
	if r.role == contract.RoleLeader {
		ctx.CancelTimer(heartbeatTimer)
		ctx.CancelTimer(quorumTimer)
		ctx.CancelTimer(transferTimer)
		r.resetElectionTimer(ctx)
	}
	r.role = contract.RoleFollower
	r.leader = ""
	clear(r.preVotes)
	clear(r.votes)
	r.transferTarget = ""
}

// acceptLeader follows the sender of a request, or rejects the request if its term is over.
func (r *Raft) acceptLeader(ctx *labkit.Context, leader labkit.NodeID, term int) bool {
	if term < r.currentTerm {
		// Repeating a round of an earlier term could confirm a read in this one.
		ctx.Send(AppendEntriesReply{Term: r.currentTerm, Success: false, Round: 0}, leader)
		return false
	}
	if r.leader != leader {
		r.becomeFollower(ctx)
		r.leader = leader
	}
	r.leaderLiveUntil = ctx.Uptime() + minElectionTimeout
	r.resetElectionTimer(ctx)
	return true
}

func (r *Raft) becomeLeader(ctx *labkit.Context) {
	r.role = contract.RoleLeader
	r.leader = r.id
	r.nextIndex = map[labkit.NodeID]int{}
	for _, peer := range r.log.config.peers {
		r.nextIndex[peer] = r.log.lastIndex() + 1
	}
	r.matchIndex = map[labkit.NodeID]int{}
	r.answeredRound = map[labkit.NodeID]int{}
	ctx.CancelTimer(electionTimer)
	r.awaitQuorum(ctx)
	r.sendHeartbeats(ctx)
}

func (r *Raft) awaitQuorum(ctx *labkit.Context) {
	r.heardFrom = nodeSet{r.id: true}
	ctx.SetTimer(quorumTimer, maxElectionTimeout)
}

// checkQuorum steps down unless a majority has replied since the last check (thesis, 6.2).
func (r *Raft) checkQuorum(ctx *labkit.Context) {
	if r.log.config.isMajority(r.heardFrom) {
		r.awaitQuorum(ctx)
	} else {
		r.becomeFollower(ctx)
	}
}
