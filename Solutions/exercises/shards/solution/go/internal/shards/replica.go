// Package shards has the replicas of a sharded key-value store. Add files as you like.
package shards

import (
	"slices"
	"time"

	"labkit"

	"node/internal/contract"
)

const tickInterval = 100 * time.Millisecond

// An operation identifies a request and all its retries.
type operation struct {
	client, sequence int
}

// A Replica is one replica of a group. The old owner pushes a shard until the new owner has it.
type Replica struct {
	group   int
	log     labkit.NodeID
	state   State
	waiting map[operation]labkit.Token
}

// NewReplica creates a replica. After a crash it is created again, with an empty memory.
func NewReplica(id labkit.NodeID, members []labkit.NodeID) *Replica {
	group := contract.GroupOf(id)
	return &Replica{
		group:   group,
		log:     contract.LogOf(group),
		state:   newState(group),
		waiting: map[operation]labkit.Token{},
	}
}

// Start restores the replicated state, and sets the timer.
func (r *Replica) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("state", &r.state)
	ctx.SetTimer("tick", tickInterval)
}

// Handle proposes a request. The reply follows when its entry is applied.
func (r *Replica) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	switch request := request.(type) {
	case contract.Get:
		r.waiting[operation{request.Client, request.Sequence}] = token
	case contract.Append:
		r.waiting[operation{request.Client, request.Sequence}] = token
	}
	ctx.Send(contract.Propose{Entry: request}, r.log)
}

// Receive applies the log's entries. Other messages never change the state, but may be proposed.
func (r *Replica) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case contract.Committed:
		r.commit(ctx, message)
	case Transfer:
		if r.hasReceived(message) {
			ctx.Send(Received{Number: message.Number, Shard: message.Shard}, sender)
		} else {
			r.proposeIfDue(ctx, message)
		}
	default:
		r.proposeIfDue(ctx, message)
	}
}

// TimerFired asks for the next configuration, and repeats every unacknowledged transfer.
func (r *Replica) TimerFired(ctx *labkit.Context, timer string) {
	if len(r.missing()) == 0 {
		ctx.Send(contract.Query{Number: r.state.configuration.Number + 1}, contract.Controller)
	}
	for _, transfer := range r.state.outgoing {
		ctx.Send(transfer, contract.ReplicasOf(transfer.To)...)
	}
	ctx.SetTimer("tick", tickInterval)
}

// missing returns the shards that are still on their way to this group.
func (r *Replica) missing() []int {
	var shards []int
	for shard, owner := range r.state.configuration.Owners {
		if owner == r.group && !r.state.serves(shard) {
			shards = append(shards, shard)
		}
	}
	return shards
}

func (r *Replica) hasReceived(transfer Transfer) bool {
	if transfer.Number == r.state.configuration.Number {
		return r.state.serves(transfer.Shard)
	}
	return transfer.Number < r.state.configuration.Number
}

// isDue reports whether a step of a move fits the state now. Late and repeated ones do not.
func (r *Replica) isDue(entry any) bool {
	number := r.state.configuration.Number
	switch entry := entry.(type) {
	case contract.Configuration:
		return entry.Number == number+1 && len(r.missing()) == 0
	case Transfer:
		return entry.Number == number && slices.Contains(r.missing(), entry.Shard)
	case Received:
		return slices.ContainsFunc(r.state.outgoing, entry.acknowledges)
	}
	return false
}

func (r *Replica) proposeIfDue(ctx *labkit.Context, entry any) {
	if r.isDue(entry) {
		ctx.Send(contract.Propose{Entry: entry}, r.log)
	}
}

// commit applies the entries that are new, and persists the state before it tells the log.
func (r *Replica) commit(ctx *labkit.Context, committed contract.Committed) {
	before := r.state.applied
	for offset, entry := range committed.Entries {
		if committed.First+offset == r.state.applied+1 {
			r.state.applied++
			r.apply(ctx, entry)
		}
	}
	if r.state.applied > before {
		ctx.Persist("state", r.state)
	}
	ctx.Send(contract.Applied{Index: r.state.applied}, r.log)
}

func (r *Replica) apply(ctx *labkit.Context, entry any) {
	switch entry := entry.(type) {
	case contract.Get:
		r.reply(ctx, operation{entry.Client, entry.Sequence}, r.state.get(entry))
	case contract.Append:
		r.reply(ctx, operation{entry.Client, entry.Sequence}, r.state.append(entry))
	case contract.Configuration:
		if r.isDue(entry) {
			r.adopt(entry)
		}
	case Transfer:
		if r.isDue(entry) {
			r.state.shards[entry.Shard] = entry.Data
		}
	case Received:
		r.state.outgoing = slices.DeleteFunc(r.state.outgoing, entry.acknowledges)
	}
}

// reply sends an operation's result, if its client is waiting at this replica.
func (r *Replica) reply(ctx *labkit.Context, op operation, result labkit.Reply) {
	if token, isWaiting := r.waiting[op]; isWaiting {
		delete(r.waiting, op)
		ctx.Reply(result, token)
	}
}

// adopt switches to the next configuration, and freezes the shards that this group has lost.
func (r *Replica) adopt(configuration contract.Configuration) {
	r.state.configuration = configuration
	for shard, owner := range configuration.Owners {
		if data, isServed := r.state.shards[shard]; isServed && owner != r.group {
			delete(r.state.shards, shard)
			transfer := Transfer{Number: configuration.Number, Shard: shard, To: owner, Data: data}
			r.state.outgoing = append(r.state.outgoing, transfer)
		}
	}
}
