// These tests call your handlers directly, so a debugger works here. Run them with: go test ./...
package tests

import (
	"testing"

	"labkit"

	"node/internal/contract"
	"node/internal/newexercise"
)

// firstReply starts one of two nodes, and returns its reply to a request for an id.
func firstReply(t *testing.T, id labkit.NodeID) any {
	t.Helper()
	server := newexercise.NewServer(id, []labkit.NodeID{"n1", "n2"})
	effects := labkit.Record(id, func(ctx *labkit.Context) {
		server.Start(ctx, labkit.Disk{})
		server.Handle(ctx, contract.NextId{}, "c1#1")
	})
	for _, effect := range effects {
		if effect.Kind == labkit.ReplyEffect {
			return effect.Value
		}
	}
	t.Fatalf("expected a reply from %s, but saw %+v", id, effects)
	return nil
}

func TestTwoNodesIssueDifferentIDs(t *testing.T) {
	if reply := firstReply(t, "n1"); reply == firstReply(t, "n2") {
		t.Errorf("expected different ids, but both nodes replied %+v", reply)
	}
}
