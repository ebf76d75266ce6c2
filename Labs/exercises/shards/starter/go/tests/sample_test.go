// These tests call your handlers directly, so a debugger works here. Run them with: go test ./...
package tests

import (
	"testing"

	"labkit"

	"node/internal/contract"
	"node/internal/shards"
)

// ask stands in for a client and the log. It sends the replica's proposal back as the entry with
// this index, and returns the reply.
func ask(t *testing.T, replica *shards.Replica, request labkit.Request, index int) any {
	t.Helper()
	effects := labkit.Record("n5", func(ctx *labkit.Context) { replica.Handle(ctx, request, "c1#1") })
	committed := contract.Committed{First: index}
	for _, effect := range effects {
		if proposal, isProposal := effect.Value.(contract.Propose); isProposal {
			committed.Entries = append(committed.Entries, proposal.Entry)
		}
	}
	effects = labkit.Record("n5", func(ctx *labkit.Context) { replica.Receive(ctx, committed, contract.LogOf(1)) })
	for _, effect := range effects {
		if effect.Kind == labkit.ReplyEffect {
			return effect.Value
		}
	}
	t.Fatalf("expected a reply to %#v, but saw %+v", request, effects)
	return nil
}

func TestAnAppendGoesThroughTheLog(t *testing.T) {
	// n5 is the first replica of group 1.
	replica := shards.NewReplica("n5", contract.ReplicasOf(1))
	labkit.Record("n5", func(ctx *labkit.Context) { replica.Start(ctx, labkit.Disk{}) })

	ask(t, replica, contract.Append{Key: "k0", Text: "a", Client: 1, Sequence: 1}, 1)
	reply := ask(t, replica, contract.Get{Key: "k0", Client: 1, Sequence: 2}, 2)
	if expected := (contract.Value{Text: "a"}); reply != expected {
		t.Errorf("expected %#v, but saw %#v", expected, reply)
	}
}
