package paxos

import (
	"labkit"

	"node/internal/contract"
)

// A Store is the state machine: the key-value store that the log drives.
type Store struct {
	values map[string]string
}

func newStore() Store {
	return Store{values: map[string]string{}}
}

// execute applies a command, and returns its result.
func (s *Store) execute(command contract.GetOrAppend) labkit.Reply {
	switch command := command.(type) {
	case contract.Get:
		return contract.Value{Text: s.values[command.Key]}
	case contract.Append:
		s.values[command.Key] += command.Text
	}
	return contract.Done{}
}
