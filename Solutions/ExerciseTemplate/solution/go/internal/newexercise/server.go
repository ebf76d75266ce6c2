// Package newexercise issues ids that are unique in the cluster. Add files as you like.
package newexercise

import (
	"slices"

	"labkit"

	"node/internal/contract"
)

// A Server is one node of the cluster.
type Server struct {
	// This node's position among the members, from 0.
	index int
	// The number of members.
	size int
	// The number of ids that this node has issued.
	count int
}

// NewServer creates a node. After a crash it is created again, with an empty memory.
func NewServer(id labkit.NodeID, members []labkit.NodeID) *Server {
	return &Server{index: slices.Index(members, id), size: len(members)}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (s *Server) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("count", &s.count)
}

// Handle persists the count before it replies, so that a restart repeats no id.
func (s *Server) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	s.count++
	ctx.Persist("count", s.count)
	ctx.Reply(contract.Issued{ID: s.count*s.size + s.index}, token)
}

// Receive is called when a message from another node arrives.
func (s *Server) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {}

// TimerFired is called when a timer that you set fires.
func (s *Server) TimerFired(ctx *labkit.Context, timer string) {}
