package labkit

import (
	"fmt"
	"math/bits"
	"time"
)

// A Context is a node's only access to the network, its disk, time and randomness.
//
// Effects happen after the handler returns, in the order in which it requested them. The node can
// crash between any two.
type Context struct {
	id     NodeID
	uptime time.Duration
	wall   time.Duration
	random uint64
	emit   func(Effect)
	// Not nil while an embedded node's handler runs.
	embedded *Result
}

// An EffectKind says which method of the [Context] requested an effect.
type EffectKind string

// The kinds of effects.
const (
	SendEffect        EffectKind = "send"
	SetTimerEffect    EffectKind = "timer"
	CancelTimerEffect EffectKind = "cancel"
	PersistEffect     EffectKind = "persist"
	ReplyEffect       EffectKind = "reply"
	OutputEffect      EffectKind = "output"
)

// An Effect is something that a handler requested. It has only the fields that its kind needs.
type Effect struct {
	Kind EffectKind
	// Value is the message, the persisted value, the reply or the output.
	Value any
	// Name is the timer's name, or the key on the disk.
	Name  string
	To    []NodeID
	Token Token
	After time.Duration
}

// ID returns this node's name.
func (ctx *Context) ID() NodeID { return ctx.id }

// Uptime returns the time since this node last started, on the monotonic clock that timers use.
func (ctx *Context) Uptime() time.Duration { return ctx.uptime }

// WallTime reads the node's wall clock, which can be wrong and can jump.
func (ctx *Context) WallTime() time.Time { return time.Unix(0, int64(ctx.wall)).UTC() }

// RandInt returns a random integer from low to high, both included.
func (ctx *Context) RandInt(low, high int) int {
	if low > high {
		panic(fmt.Errorf("RandInt(%d, %d): the range is empty", low, high))
	}
	offset := ctx.random
	if count := uint64(high-low) + 1; count != 0 {
		offset, _ = bits.Mul64(ctx.random, count)
	}
	// Knuth's MMIX generator, as in Python's labkit, so that a port of a solution has the same runs.
	ctx.random = ctx.random*6364136223846793005 + 1442695040888963407
	return low + int(offset)
}

// Send sends a copy of a message to each receiver. It may arrive late, twice, out of order or never.
// The message is a value, and not a pointer, of a type that is declared outside any function.
func (ctx *Context) Send(message any, to ...NodeID) {
	ctx.emit(Effect{Kind: SendEffect, Value: message, To: to})
}

// SetTimer sets a timer that fires once. It replaces a running timer of the same name.
func (ctx *Context) SetTimer(name string, after time.Duration) {
	ctx.emit(Effect{Kind: SetTimerEffect, Name: name, After: after})
}

// CancelTimer cancels a timer, if it is running.
func (ctx *Context) CancelTimer(name string) {
	ctx.emit(Effect{Kind: CancelTimerEffect, Name: name})
}

// Persist atomically replaces what is on disk under a key with a copy of the value as it is now.
func (ctx *Context) Persist(key string, value any) {
	ctx.emit(Effect{Kind: PersistEffect, Name: key, Value: value})
}

// Reply replies to a client's request, in the handler that received it or in a later one.
func (ctx *Context) Reply(reply Reply, to Token) {
	if ctx.embedded != nil {
		ctx.embedded.Replies = append(ctx.embedded.Replies, AddressedReply{reply, to})
		return
	}
	ctx.emit(Effect{Kind: ReplyEffect, Value: reply, Token: to})
}

// Output emits an output for the state machine and the checkers.
func (ctx *Context) Output(output Output) {
	if ctx.embedded != nil {
		ctx.embedded.Outputs = append(ctx.embedded.Outputs, output)
		return
	}
	ctx.emit(Effect{Kind: OutputEffect, Value: output})
}

// An AddressedReply is a reply with the token of its request.
type AddressedReply struct {
	Reply Reply
	To    Token
}

// A Result has the replies and outputs of an embedded node's handler, in order.
type Result struct {
	Replies []AddressedReply
	Outputs []Output
}

// Run calls a handler of an embedded node: ctx.Run(func() { s.raft.TimerFired(ctx, timer) }).
//
// Its messages, timers and disk writes become this node's. Its replies and outputs are returned for
// you to handle.
func (ctx *Context) Run(handler func()) Result {
	var result Result
	outer := ctx.embedded
	ctx.embedded = &result
	handler()
	ctx.embedded = outer
	return result
}
