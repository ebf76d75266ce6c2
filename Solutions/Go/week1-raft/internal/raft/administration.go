package raft

import (
	"slices"

	"labkit"

	"node/internal/contract"
)

// Membership changes (thesis, 4.1 and 4.2)

// changeMembers adds or removes one node, so that old and new majorities always overlap.
func (r *Raft) changeMembers(ctx *labkit.Context, members []labkit.NodeID, token labkit.Token) {
	if len(members) == 0 || !r.canChangeMembers() {
		ctx.Reply(contract.Refused{}, token)
		// A retry can succeed only after an entry of this term has committed.
		if r.log.lastTerm() < r.currentTerm && r.transferTarget == "" {
			r.appendNoOp(ctx)
		}
		return
	}
	// Adding a member, or removing a node that is not one, changes nothing.
	if len(members) != len(r.log.config.members) {
		r.append(ctx, LogEntry{Term: r.currentTerm, Members: members})
	}
	ctx.Reply(contract.Accepted{Index: r.log.lastIndex(), Term: r.currentTerm}, token)
	r.replicate(ctx)
}

// canChangeMembers requires that the previous change and an entry of this term are committed.
//
// Otherwise an earlier leader's change could still commit with a disjoint majority (Ongaro's
// correction of 2015).
func (r *Raft) canChangeMembers() bool {
	return r.log.config.index <= r.commitIndex &&
		r.log.termAt(r.commitIndex) == r.currentTerm &&
		r.transferTarget == ""
}

// isOutsideCluster is false until this node's removal commits, because until then it may be the
// only one that can win (thesis, 4.2.2).
func (r *Raft) isOutsideCluster() bool {
	return !r.log.config.includesSelf && r.log.config.index <= r.commitIndex
}

// Leadership transfer (thesis, 3.10)

// startTransfer refuses proposals while the target catches up, for at most one election timeout.
func (r *Raft) startTransfer(ctx *labkit.Context, target labkit.NodeID, token labkit.Token) {
	if r.transferTarget != "" || !slices.Contains(r.log.config.members, target) {
		ctx.Reply(contract.Refused{}, token)
		return
	}
	ctx.Reply(contract.Accepted{Index: r.log.lastIndex(), Term: r.currentTerm}, token)
	if target != r.id {
		r.transferTarget = target
		ctx.SetTimer(transferTimer, maxElectionTimeout)
		r.sendEntries(ctx, target)
		r.transferIfReady(ctx)
	}
}

// transferIfReady runs after every successful reply, because TimeoutNow can be lost.
func (r *Raft) transferIfReady(ctx *labkit.Context) {
	if r.matchIndex[r.transferTarget] == r.log.lastIndex() {
		ctx.Send(TimeoutNow{Term: r.currentTerm}, r.transferTarget)
	}
}

func (r *Raft) onTimeoutNow(ctx *labkit.Context, request TimeoutNow) {
	canCampaign := r.role == contract.RoleFollower && r.log.config.includesSelf
	if request.Term == r.currentTerm && canCampaign {
		r.startElection(ctx)
	}
}
