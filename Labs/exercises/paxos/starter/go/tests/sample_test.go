// These tests call your handlers directly, so a debugger works here. Run them with: go test ./...
package tests

import (
	"reflect"
	"testing"

	"labkit"

	"node/internal/contract"
	"node/internal/paxos"
)

func TestAnAcceptorRejectsALowerBallot(t *testing.T) {
	low, high := contract.Ballot{Round: 1, Proposer: "n1"}, contract.Ballot{Round: 1, Proposer: "n2"}
	acceptor := paxos.NewAcceptor("n4", []labkit.NodeID{"n1", "n2", "n3", "n4", "n5", "n6"})
	effects := labkit.Record("n4", func(ctx *labkit.Context) {
		acceptor.Start(ctx, labkit.Disk{})
		acceptor.Receive(ctx, contract.Prepare{Ballot: high}, "n2")
		acceptor.Receive(ctx, contract.Prepare{Ballot: low}, "n1")
	})

	var sent []any
	for _, effect := range effects {
		if effect.Kind == labkit.SendEffect {
			sent = append(sent, effect.Value)
		}
	}
	expected := []any{contract.Promise{Ballot: high}, contract.Rejected{Ballot: low, Promised: high}}
	if !reflect.DeepEqual(sent, expected) {
		t.Errorf("expected %+v, but saw %+v", expected, sent)
	}
}
