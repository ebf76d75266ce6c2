package raft

// A Message is the request or the reply of an RPC in the paper (Figures 2 and 13) or in the thesis
// (3.10 and 9.6).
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
	// Counts the leader's rounds of heartbeats. The reply repeats it (thesis, 6.4).
	Round int
}

// InstallSnapshot has the leader's snapshot, for a follower that needs compacted entries (7).
type InstallSnapshot struct {
	Term     int
	Snapshot Snapshot
	Round    int
}

// AppendEntriesReply is the reply to AppendEntries and to InstallSnapshot.
type AppendEntriesReply struct {
	Term    int
	Success bool
	// On success, the last index that is proved to match. Otherwise, the one to try next.
	MatchIndex int
	Round      int
}

// PreVote asks whether the sender would get a vote, without starting a new term (thesis, 9.6).
type PreVote struct {
	Term         int
	LastLogIndex int
	LastLogTerm  int
}

// PreVoteReply is the reply to PreVote.
type PreVoteReply struct {
	Term        int
	VoteGranted bool
}

// TimeoutNow tells the receiver to start an election at once (thesis, 3.10).
type TimeoutNow struct {
	Term int
}

func (m RequestVote) senderTerm() int        { return m.Term }
func (m RequestVoteReply) senderTerm() int   { return m.Term }
func (m AppendEntries) senderTerm() int      { return m.Term }
func (m InstallSnapshot) senderTerm() int    { return m.Term }
func (m AppendEntriesReply) senderTerm() int { return m.Term }
func (m PreVote) senderTerm() int            { return m.Term }
func (m PreVoteReply) senderTerm() int       { return m.Term }
func (m TimeoutNow) senderTerm() int         { return m.Term }
