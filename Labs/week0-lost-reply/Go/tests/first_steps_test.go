// These tests call your handlers directly, so a debugger works here. Run them with: go test ./...
package tests

import (
	"reflect"
	"testing"

	"labkit"

	"node/internal/cafe"
)

func TestServerEchoes(t *testing.T) {
	server := cafe.NewServer("n1", []labkit.NodeID{"n1"})
	effects := labkit.Record("n1", func(ctx *labkit.Context) {
		server.Start(ctx, labkit.Disk{})
		server.Receive(ctx, cafe.EchoRequest{ID: 1, Text: "hi"}, "n2")
	})

	expected := []labkit.Effect{
		{Kind: labkit.SendEffect, Value: cafe.EchoResponse{ID: 1, Text: "hi"}, To: []labkit.NodeID{"n2"}},
	}
	if !reflect.DeepEqual(effects, expected) {
		t.Errorf("expected %+v, but saw %+v", expected, effects)
	}
}
