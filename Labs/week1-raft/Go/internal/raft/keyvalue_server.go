package raft

import (
	"labkit"

	"node/internal/contract"
)

// A KeyValueServer is a linearizable key-value service that contains your Raft node (stage 1E).
//
// ctx.Run passes an event to Raft, and process handles Raft's replies and outputs.
type KeyValueServer struct {
	raft  *Raft
	store contract.KeyValueStore
}

// NewKeyValueServer creates a node. After a crash it is created again, with an empty memory.
func NewKeyValueServer(id labkit.NodeID, members []labkit.NodeID) *KeyValueServer {
	return &KeyValueServer{raft: NewRaft(id, members)}
}

// Status is what the checkers read after every handler.
func (s *KeyValueServer) Status() contract.RaftStatus { return s.raft.Status() }

// Entry returns the term and digest of an entry in Raft's log.
func (s *KeyValueServer) Entry(index int) (labkit.EntryMark, bool) { return s.raft.Entry(index) }

// Events

// Start passes the event to Raft.
func (s *KeyValueServer) Start(ctx *labkit.Context, disk labkit.Disk) {
	s.process(ctx, ctx.Run(func() { s.raft.Start(ctx, disk) }))
}

// Receive passes the event to Raft.
func (s *KeyValueServer) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	s.process(ctx, ctx.Run(func() { s.raft.Receive(ctx, message, sender) }))
}

// TimerFired passes the event to Raft.
func (s *KeyValueServer) TimerFired(ctx *labkit.Context, timer string) {
	s.process(ctx, ctx.Run(func() { s.raft.TimerFired(ctx, timer) }))
}

// Handle is called when a client's request arrives.
func (s *KeyValueServer) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	s.onRequest(ctx, request.(contract.KeyValueRequest), token)
}

// onRequest handles a client's request. request.ToCommand() converts it to a command for the log.
func (s *KeyValueServer) onRequest(ctx *labkit.Context, request contract.KeyValueRequest, token labkit.Token) {
	panic(labkit.NotImplemented{})
}

// process handles the replies and outputs of one of Raft's handlers.
//
// Its messages, disk writes and timers are passed on automatically. Pass each output on with
// ctx.Output: the checkers read them.
func (s *KeyValueServer) process(ctx *labkit.Context, result labkit.Result) {
	for _, addressed := range result.Replies {
		token := addressed.To
		switch reply := addressed.Reply.(type) {
		case contract.Accepted:
			panic(labkit.NotImplemented{Task: "keeping the token until the entry is applied"})
		case contract.NotLeader:
			ctx.Reply(reply, token)
		case contract.Refused:
			ctx.Reply(contract.NotLeader{}, token)
		}
	}
	for _, output := range result.Outputs {
		switch output := output.(type) {
		case contract.Applied:
			s.apply(ctx, output)
		case contract.Restored:
			panic(labkit.NotImplemented{Task: "restoring a snapshot"})
		}
	}
}

// apply applies an entry's command to the store, and answers its client.
func (s *KeyValueServer) apply(ctx *labkit.Context, entry contract.Applied) {
	panic(labkit.NotImplemented{Task: "applying a command to the store, and answering its client"})
}
