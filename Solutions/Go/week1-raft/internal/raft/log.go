package raft

import "labkit"

// unknownTerm stands for the term of an entry that is compacted or beyond the log's end.
const unknownTerm = -1

// A raftLog is a snapshot and the entries after it (5.3, 7). Indices start at 1.
type raftLog struct {
	id       labkit.NodeID
	snapshot Snapshot
	entries  []LogEntry
	// The latest membership change in the log is in effect, committed or not (thesis, 4.1).
	config configuration
}

func newLog(id labkit.NodeID, snapshot Snapshot, entries []LogEntry) *raftLog {
	log := &raftLog{id: id, snapshot: snapshot, entries: entries}
	log.config = log.configAt(log.lastIndex())
	return log
}

func (l *raftLog) lastIndex() int { return l.snapshot.Index + len(l.entries) }

// lastTerm returns the term of the last entry, which may be in the snapshot.
func (l *raftLog) lastTerm() int { return l.termAt(l.lastIndex()) }

// get returns the entry at an index, or false if it is compacted or beyond the end.
func (l *raftLog) get(index int) (LogEntry, bool) {
	if index <= l.snapshot.Index || index > l.lastIndex() {
		return LogEntry{}, false
	}
	return l.entries[index-l.snapshot.Index-1], true
}

// termAt returns the term of the entry at an index, or unknownTerm.
func (l *raftLog) termAt(index int) int {
	if entry, isPresent := l.get(index); isPresent {
		return entry.Term
	}
	if index == l.snapshot.Index {
		return l.snapshot.Term
	}
	return unknownTerm
}

// between returns the entries from after+1 to last. None of them may be compacted.
func (l *raftLog) between(after, last int) []LogEntry {
	base := l.snapshot.Index
	return l.entries[after-base : last-base]
}

// configAt returns the configuration as of an index, which is at least the snapshot's.
func (l *raftLog) configAt(index int) configuration {
	for ; index > l.snapshot.Index; index-- {
		if entry, _ := l.get(index); len(entry.Members) > 0 {
			return newConfiguration(l.id, entry.Members, index)
		}
	}
	return newConfiguration(l.id, l.snapshot.Members, l.snapshot.Index)
}

// append adds an entry at the end.
func (l *raftLog) append(entry LogEntry) {
	l.entries = append(l.entries, entry)
	if len(entry.Members) > 0 {
		l.config = newConfiguration(l.id, entry.Members, l.lastIndex())
	}
}

// truncate removes the entry at an index and all after it.
func (l *raftLog) truncate(index int) {
	l.entries = l.between(l.snapshot.Index, index-1)
	if l.config.index >= index {
		l.config = l.configAt(l.lastIndex())
	}
}

// merge adds the leader's entries after prevIndex, and reports whether the log changed.
//
// Only a conflict truncates the log, because a late request must not undo a newer one.
func (l *raftLog) merge(prevIndex int, entries []LogEntry) bool {
	changed := false
	for offset, entry := range entries {
		if index := prevIndex + 1 + offset; index <= l.lastIndex() {
			if index <= l.snapshot.Index || l.termAt(index) == entry.Term {
				continue
			}
			l.truncate(index)
		}
		l.append(entry)
		changed = true
	}
	return changed
}

// install replaces the log's beginning with a snapshot.
//
// Later entries stay only if the log has the snapshot's last entry (Figure 13, step 6).
func (l *raftLog) install(snapshot Snapshot) {
	if l.termAt(snapshot.Index) == snapshot.Term {
		l.entries = l.between(snapshot.Index, l.lastIndex())
	} else {
		l.entries = nil
	}
	l.snapshot = snapshot
	l.config = l.configAt(l.lastIndex())
}
