package shards

import "node/internal/contract"

// A Shard has the data of one shard.
type Shard struct {
	values map[string]string
}

// State is what the log's entries have built. It is equal on replicas that have applied the same.
type State struct {
	// The shards that this group serves.
	shards        map[int]Shard
	applied       int
	configuration contract.Configuration
}

// newState returns a group's state before the first entry.
func newState(group int) State {
	state := State{shards: map[int]Shard{}, configuration: contract.Initial}
	for shard, owner := range contract.Initial.Owners {
		if owner == group {
			state.shards[shard] = Shard{values: map[string]string{}}
		}
	}
	return state
}
