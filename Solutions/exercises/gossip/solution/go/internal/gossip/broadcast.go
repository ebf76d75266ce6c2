package gossip

import (
	"slices"
	"time"

	"labkit"

	"node/internal/contract"
)

const broadcastInterval = 100 * time.Millisecond

// Push has all values that its sender knows.
type Push struct {
	Values []int
}

// Missing answers a Push with the values that it lacked.
type Missing struct {
	Values []int
}

// A Broadcaster gets every value to every node. It is the node of stages GA and GB.
type Broadcaster struct {
	id    labkit.NodeID
	peers []labkit.NodeID
	// The set of values that this node has delivered.
	known map[int]bool
}

// NewBroadcaster creates a node that knows no value.
func NewBroadcaster(id labkit.NodeID, members []labkit.NodeID) *Broadcaster {
	return &Broadcaster{id: id, peers: peersOf(id, members), known: map[int]bool{}}
}

// Start sets the timer for the first round.
func (b *Broadcaster) Start(ctx *labkit.Context, disk labkit.Disk) {
	ctx.SetTimer("gossip", broadcastInterval)
}

// Handle learns a client's value. The next rounds spread it.
func (b *Broadcaster) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	b.learn(ctx, request.(contract.Broadcast).Value)
	ctx.Reply(contract.Accepted{}, token)
}

// Receive learns a peer's values, and answers a Push with those that the peer lacks.
func (b *Broadcaster) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case Push:
		b.learn(ctx, message.Values...)
		if missing := b.knownExcept(message.Values); len(missing) > 0 {
			ctx.Send(Missing{Values: missing}, sender)
		}
	case Missing:
		b.learn(ctx, message.Values...)
	}
}

// TimerFired runs one round of anti-entropy with a random peer.
func (b *Broadcaster) TimerFired(ctx *labkit.Context, timer string) {
	peer := b.peers[ctx.RandInt(0, len(b.peers)-1)]
	ctx.Send(Push{Values: b.knownExcept(nil)}, peer)
	ctx.SetTimer("gossip", broadcastInterval)
}

// learn delivers the values that are new.
func (b *Broadcaster) learn(ctx *labkit.Context, values ...int) {
	for _, value := range values {
		if !b.known[value] {
			b.known[value] = true
			ctx.Output(contract.Delivered{Value: value})
		}
	}
}

// knownExcept returns the known values that are not in a sorted list. The result is sorted too.
func (b *Broadcaster) knownExcept(excluded []int) []int {
	var values []int
	for value := range b.known {
		if _, isExcluded := slices.BinarySearch(excluded, value); !isExcluded {
			values = append(values, value)
		}
	}
	slices.Sort(values)
	return values
}
