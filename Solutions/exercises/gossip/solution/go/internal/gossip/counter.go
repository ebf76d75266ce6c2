package gossip

import (
	"time"

	"labkit"

	"node/internal/contract"
)

const counterInterval = 200 * time.Millisecond

// Sums has the sums of what one node has added and subtracted. Both only grow.
type Sums struct {
	Plus, Minus int
}

// Counts has the sums of every node, as far as the sender knows them.
type Counts struct {
	Sums map[labkit.NodeID]Sums
}

// A Counter is a number that every node can change, even alone. It is the node of stage GC.
type Counter struct {
	id    labkit.NodeID
	peers []labkit.NodeID
	sums  map[labkit.NodeID]Sums
}

// NewCounter creates a node. After a crash it is created again, with an empty memory.
func NewCounter(id labkit.NodeID, members []labkit.NodeID) *Counter {
	return &Counter{id: id, peers: peersOf(id, members), sums: map[labkit.NodeID]Sums{}}
}

// Start restores the sums, and sets the timer for the first round.
func (c *Counter) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("sums", &c.sums)
	ctx.SetTimer("gossip", counterInterval)
}

// Handle reads the counter, or changes this node's own sums.
func (c *Counter) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	switch request := request.(type) {
	case contract.Read:
		total := 0
		for _, sums := range c.sums {
			total += sums.Plus - sums.Minus
		}
		ctx.Reply(contract.Total{Value: total}, token)
	case contract.Add:
		own := c.sums[c.id]
		own.Plus += max(0, request.Amount)
		own.Minus += max(0, -request.Amount)
		c.sums[c.id] = own
		ctx.Persist("sums", c.sums)
		ctx.Reply(contract.Accepted{}, token)
	}
}

// Receive merges a peer's sums, and persists the result if it is new.
func (c *Counter) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	hasChanged := false
	for node, theirs := range message.(Counts).Sums {
		ours := c.sums[node]
		if merged := (Sums{max(ours.Plus, theirs.Plus), max(ours.Minus, theirs.Minus)}); merged != ours {
			c.sums[node] = merged
			hasChanged = true
		}
	}
	if hasChanged {
		ctx.Persist("sums", c.sums)
	}
}

// TimerFired sends the sums to all peers.
func (c *Counter) TimerFired(ctx *labkit.Context, timer string) {
	ctx.Send(Counts{Sums: c.sums}, c.peers...)
	ctx.SetTimer("gossip", counterInterval)
}
