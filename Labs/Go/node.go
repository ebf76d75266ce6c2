// Package labkit runs nodes that are written in Go in lab's simulator.
//
// A node keeps all of its state in its fields, and acts only through its [Context]. Handlers run one
// at a time and take no simulated time, so a node needs no goroutines and no locks.
package labkit

import "strings"

// NodeID is a node's name: "n1", "n2" and so on. The empty string stands for no node.
type NodeID string

// A Token identifies a request that is waiting for its reply. Only the node that received the
// request can reply, and only until it crashes.
type Token string

// A Request is one of the request types in the package contract.
type Request interface{ IsRequest() }

// A Reply is one of the reply types in the package contract.
type Reply interface{ IsReply() }

// An Output is one of the output types in the package contract.
type Output interface{ IsOutput() }

// A Node handles events. lab creates a new one before every start.
type Node interface {
	// Start handles the first start and every restart. The disk has what the node persisted.
	Start(ctx *Context, disk Disk)
	// Receive handles a message from a node. It has the type that the sender gave to Send.
	Receive(ctx *Context, message any, sender NodeID)
	// TimerFired handles a timer that this node set.
	TimerFired(ctx *Context, timer string)
	// Handle handles a client's request. Answer it with ctx.Reply, now or later.
	Handle(ctx *Context, request Request, token Token)
}

// NotImplemented marks code that you have yet to write: panic(labkit.NotImplemented{}).
type NotImplemented struct {
	// Task says what is missing. By default, lab names the function.
	Task string
}

func (missing NotImplemented) Error() string {
	return strings.TrimSuffix("not implemented yet: "+missing.Task, ": ")
}

// An EntryMark is the term and digest of a log entry, which is enough to compare two logs.
type EntryMark struct {
	Term   int    `json:"term"`
	Digest uint64 `json:"digest"`
}

// An Enum is an integer type of a contract whose values have names.
type Enum interface{ Names() []string }
