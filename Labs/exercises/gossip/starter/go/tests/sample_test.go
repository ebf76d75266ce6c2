// These tests call your handlers directly, so a debugger works here. Run them with: go test ./...
package tests

import (
	"slices"
	"testing"

	"labkit"

	"node/internal/contract"
	"node/internal/gossip"
)

func TestANodeDeliversItsClientsValue(t *testing.T) {
	node := gossip.NewBroadcaster("n1", []labkit.NodeID{"n1", "n2", "n3"})
	effects := labkit.Record("n1", func(ctx *labkit.Context) {
		node.Start(ctx, labkit.Disk{})
		node.Handle(ctx, contract.Broadcast{Value: 7}, "c1#1")
	})

	isDelivery := func(effect labkit.Effect) bool { return effect.Value == contract.Delivered{Value: 7} }
	if !slices.ContainsFunc(effects, isDelivery) {
		t.Errorf("expected the output Delivered{Value: 7}, but saw %+v", effects)
	}
}
