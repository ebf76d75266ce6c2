package raft

import (
	"labkit"

	"node/internal/contract"
)

// A pendingWrite waits until its entry is applied.
type pendingWrite struct {
	term  int
	token labkit.Token
}

// A pendingRead waits until a round of heartbeats is confirmed and an index is applied.
type pendingRead struct {
	operation contract.Get
	round     int
	index     int
	token     labkit.Token
}

// A KeyValueServer is a linearizable key-value service on top of Raft (8; thesis, chapter 6).
//
// Writes go through the log. Reads only ask a majority whether this node still leads.
type KeyValueServer struct {
	raft  *Raft
	state stateMachine

	// State on leaders.
	leaderTerm int // 0 on any other node.
	noOpIndex  int
	writes     map[int]pendingWrite // By log index.
	reads      []pendingRead
}

// NewKeyValueServer creates a node. After a crash it is created again, with an empty memory.
func NewKeyValueServer(id labkit.NodeID, members []labkit.NodeID) *KeyValueServer {
	return &KeyValueServer{
		raft:   NewRaft(id, members),
		state:  stateMachine{sessions: map[uint64]session{}},
		writes: map[int]pendingWrite{},
	}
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

func (s *KeyValueServer) onRequest(ctx *labkit.Context, request contract.KeyValueRequest, token labkit.Token) {
	if s.leaderTerm == 0 {
		ctx.Reply(contract.NotLeader{Hint: s.raft.leader}, token)
	} else if get, isRead := request.Operation.(contract.Get); isRead {
		s.read(ctx, get, token)
	} else if reply := s.state.earlierReply(request); reply != nil {
		ctx.Reply(reply, token)
	} else {
		s.process(ctx, ctx.Run(func() { s.raft.Propose(ctx, request.ToCommand(), token) }))
	}
}

// process handles the replies, outputs and change of role from one of Raft's handlers.
func (s *KeyValueServer) process(ctx *labkit.Context, result labkit.Result) {
	for _, addressed := range result.Replies {
		token := addressed.To
		switch reply := addressed.Reply.(type) {
		case contract.Accepted:
			s.writes[reply.Index] = pendingWrite{reply.Term, token}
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
			if err := labkit.Decode(output.Snapshot, &s.state); err != nil {
				panic(err)
			}
		}
		ctx.Output(output)
	}

	s.trackLeadership(ctx)
	if len(s.reads) > 0 {
		s.answerReads(ctx)
	}
	applied := s.raft.lastApplied
	if len(result.Outputs) > 0 && applied-s.raft.log.snapshot.Index >= contract.CompactionEntries {
		ctx.Run(func() { s.raft.Compact(ctx, applied, labkit.Encode(s.state)) })
	}
}

// apply executes an entry, and replies to the client that waits for its index.
func (s *KeyValueServer) apply(ctx *labkit.Context, entry contract.Applied) {
	var reply labkit.Reply = contract.Unknown{}
	if request, hasRequest := entry.Command.ToRequest(); hasRequest {
		reply = s.state.execute(request)
	}
	write, isPending := s.writes[entry.Index]
	if !isPending {
		return
	}
	delete(s.writes, entry.Index)
	// Another leader's entry may have replaced the client's.
	if write.term != entry.Term {
		reply = contract.Unknown{}
	}
	ctx.Reply(reply, write.token)
}

// trackLeadership tells the waiting clients to retry when this node starts or stops leading. A new
// leader then appends a no-op.
func (s *KeyValueServer) trackLeadership(ctx *labkit.Context) {
	leaderTerm := 0
	if s.raft.role == contract.RoleLeader {
		leaderTerm = s.raft.currentTerm
	}
	if leaderTerm == s.leaderTerm {
		return
	}
	for _, write := range s.writes {
		ctx.Reply(contract.Unknown{}, write.token)
	}
	for _, read := range s.reads {
		ctx.Reply(contract.NotLeader{Hint: s.raft.leader}, read.token)
	}
	clear(s.writes)
	s.reads = nil
	s.leaderTerm = leaderTerm
	if leaderTerm != 0 {
		s.noOpIndex = s.raft.log.lastIndex() + 1
		s.process(ctx, ctx.Run(func() { s.raft.appendNoOp(ctx) }))
	}
}

// Reads (thesis, 6.4)

func (s *KeyValueServer) read(ctx *labkit.Context, operation contract.Get, token labkit.Token) {
	// A new leader's commit index may be out of date until its no-op commits.
	index := max(s.raft.commitIndex, s.noOpIndex)
	result := ctx.Run(func() { s.raft.sendHeartbeats(ctx) })
	s.reads = append(s.reads, pendingRead{operation, s.raft.round, index, token})
	s.process(ctx, result)
}

// answerReads answers the reads that are ready. Rounds and indices only grow, so reads become ready
// in the order of their arrival.
func (s *KeyValueServer) answerReads(ctx *labkit.Context) {
	confirmed, applied := s.raft.confirmedRound(), s.raft.lastApplied
	for len(s.reads) > 0 && s.reads[0].round <= confirmed && s.reads[0].index <= applied {
		read := s.reads[0]
		s.reads = s.reads[1:]
		ctx.Reply(s.state.store.Apply(read.operation), read.token)
	}
}
