// These tests call your handlers directly, so a debugger works here. Run them with: go test ./...
package tests

import (
	"slices"
	"testing"

	"labkit"

	"node/internal/contract"
	"node/internal/raft"
)

var members = []labkit.NodeID{"n1", "n2", "n3"}

func Test1ATimeoutStartsElection(t *testing.T) {
	node := raft.NewRaft("n1", members)
	effects := labkit.Record("n1", func(ctx *labkit.Context) {
		node.Start(ctx, labkit.Disk{})
		node.TimerFired(ctx, "election")
	})

	if status := node.Status(); status.Role != contract.RoleCandidate || status.Term != 1 {
		t.Errorf("expected a candidate in term 1, but saw %+v", status)
	}
	var receivers []labkit.NodeID
	for _, effect := range effects {
		if _, isRequest := effect.Value.(raft.RequestVote); isRequest {
			receivers = append(receivers, effect.To...)
		}
	}
	if !slices.Equal(receivers, members[1:]) {
		t.Errorf("expected a RequestVote to each of %v, but saw one to %v", members[1:], receivers)
	}
}

func Test1ANodeVotesOncePerTerm(t *testing.T) {
	node := raft.NewRaft("n1", members)
	effects := labkit.Record("n1", func(ctx *labkit.Context) {
		node.Start(ctx, labkit.Disk{})
		node.Receive(ctx, raft.RequestVote{Term: 1}, "n2")
		node.Receive(ctx, raft.RequestVote{Term: 1}, "n3")
	})

	var granted []bool
	for _, effect := range effects {
		if reply, isReply := effect.Value.(raft.RequestVoteReply); isReply {
			granted = append(granted, reply.VoteGranted)
		}
	}
	if expected := []bool{true, false}; !slices.Equal(granted, expected) {
		t.Errorf("expected the replies to n2 and n3 to be %v, but saw %v", expected, granted)
	}
}
