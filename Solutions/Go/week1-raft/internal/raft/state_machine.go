package raft

import (
	"labkit"

	"node/internal/contract"
)

// A session has the sequence number and the reply of a client's last request (thesis, 6.3).
type session struct {
	sequence int
	reply    labkit.Reply
}

// A stateMachine is what the key-value service replicates.
//
// Sessions never expire here. A long-lived service would expire them through the log.
type stateMachine struct {
	store    contract.KeyValueStore
	sessions map[uint64]session
}

// earlierReply returns the reply to a duplicate, or nil if the request is new.
func (m *stateMachine) earlierReply(request contract.KeyValueRequest) labkit.Reply {
	switch last := m.sessions[request.Session]; {
	case request.Sequence > last.sequence:
		return nil
	case request.Sequence == last.sequence:
		return last.reply
	default:
		return contract.Stale{}
	}
}

// execute executes a request once, even if the log has several copies of it.
func (m *stateMachine) execute(request contract.KeyValueRequest) labkit.Reply {
	if reply := m.earlierReply(request); reply != nil {
		return reply
	}
	reply := m.store.Apply(request.Operation)
	m.sessions[request.Session] = session{request.Sequence, reply}
	return reply
}
