package paxos

import (
	"labkit"

	"node/internal/contract"
)

// A Store is the state machine: the key-value store that the log drives.
type Store struct {
	values map[string]string
	// By client, the sequence of its last append.
	sessions map[int]int
}

func newStore() Store {
	return Store{values: map[string]string{}, sessions: map[int]int{}}
}

// execute applies a command, and returns its result.
func (s *Store) execute(command contract.GetOrAppend) labkit.Reply {
	switch command := command.(type) {
	case contract.Get:
		return contract.Value{Text: s.values[command.Key]}
	case contract.Append:
		if command.Sequence > s.sessions[command.Client] {
			s.sessions[command.Client] = command.Sequence
			s.values[command.Key] += command.Text
		}
	}
	return contract.Done{}
}
