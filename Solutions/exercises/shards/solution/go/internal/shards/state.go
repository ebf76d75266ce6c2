package shards

import (
	"labkit"

	"node/internal/contract"
)

// A Shard has the data of one shard.
type Shard struct {
	values map[string]string
	// By client, the sequence of its last append.
	sessions map[int]int
}

// State is what the log's entries have built. It is equal on replicas that have applied the same.
type State struct {
	// The shards that this group serves.
	shards        map[int]Shard
	applied       int
	configuration contract.Configuration
	// The frozen shards that their new owners have not acknowledged.
	outgoing []Transfer
}

// newState returns a group's state before the first entry.
func newState(group int) State {
	state := State{shards: map[int]Shard{}, configuration: contract.Initial}
	for shard, owner := range contract.Initial.Owners {
		if owner == group {
			state.shards[shard] = Shard{values: map[string]string{}, sessions: map[int]int{}}
		}
	}
	return state
}

func (s *State) serves(shard int) bool {
	_, isServed := s.shards[shard]
	return isServed
}

func (s *State) get(request contract.Get) labkit.Reply {
	shard, isServed := s.shards[contract.ShardOf(request.Key)]
	if !isServed {
		return contract.WrongGroup{}
	}
	return contract.Value{Text: shard.values[request.Key]}
}

// append applies a request, unless it is a copy of one that is applied.
func (s *State) append(request contract.Append) labkit.Reply {
	shard, isServed := s.shards[contract.ShardOf(request.Key)]
	if !isServed {
		return contract.WrongGroup{}
	}
	if request.Sequence > shard.sessions[request.Client] {
		shard.sessions[request.Client] = request.Sequence
		shard.values[request.Key] += request.Text
	}
	return contract.Done{}
}
