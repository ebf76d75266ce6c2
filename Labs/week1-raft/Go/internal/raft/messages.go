package raft

// A Message is the request or the reply of an RPC in Figure 2 of the paper.
//
// You may rename, split or extend these types. In stage 1D you add InstallSnapshot (Figure 13).
type Message interface {
	// senderTerm returns the sender's term, which every message carries.
	senderTerm() int
}

// RequestVote is a candidate's request for a vote (5.2).
type RequestVote struct {
	Term         int
	LastLogIndex int
	LastLogTerm  int
}

// RequestVoteReply is the reply to RequestVote.
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

// AppendEntries replicates the leader's entries, or has none as a heartbeat (5.2, 5.3).
type AppendEntries struct {
	Term         int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []LogEntry
	LeaderCommit int
}

// AppendEntriesReply is the reply to AppendEntries.
type AppendEntriesReply struct {
	Term    int
	Success bool
	// On success, the last index that the request proved to match.
	MatchIndex int
}

func (m RequestVote) senderTerm() int        { return m.Term }
func (m RequestVoteReply) senderTerm() int   { return m.Term }
func (m AppendEntries) senderTerm() int      { return m.Term }
func (m AppendEntriesReply) senderTerm() int { return m.Term }
