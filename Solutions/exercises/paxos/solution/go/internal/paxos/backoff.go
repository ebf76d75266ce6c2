package paxos

import (
	"time"

	"labkit"
)

// The base timeout doubles after each failed ballot, from minTimeout to maxTimeout.
const (
	minTimeout = 200 * time.Millisecond
	maxTimeout = 3200 * time.Millisecond
)

// setRetryTimer waits for a random time between the timeout and twice that, so that rivals drift apart.
func setRetryTimer(ctx *labkit.Context, timeout time.Duration) {
	ms := int(timeout.Milliseconds())
	ctx.SetTimer("retry", time.Duration(ctx.RandInt(ms, 2*ms))*time.Millisecond)
}
