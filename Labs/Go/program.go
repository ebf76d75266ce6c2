package labkit

// A Program creates the nodes that a scenario runs.
type Program func(id NodeID, members []NodeID) hostedNode

// A hostedNode is a node with what lab reads from it after each handler.
type hostedNode struct {
	node Node
	// Nil if the contract has no status.
	status func() any
	// The last status that lab got, as JSON.
	reported []byte
	// The log's last index at that time.
	lastIndex int
}

// Plain makes a program of a node's constructor.
func Plain[N Node](create func(NodeID, []NodeID) N) Program {
	return func(id NodeID, members []NodeID) hostedNode { return hostedNode{node: create(id, members)} }
}

// A Reporter is a node with a status, which the checkers read after every handler.
type Reporter[Status any] interface {
	Node
	Status() Status
}

// WithStatus makes a program of the constructor of a node with a status.
func WithStatus[Status any, N Reporter[Status]](create func(NodeID, []NodeID) N) Program {
	return func(id NodeID, members []NodeID) hostedNode {
		node := create(id, members)
		return hostedNode{node: node, status: func() any { return node.Status() }}
	}
}

// A Log is a node whose log the checkers read.
type Log interface {
	// Entry returns the mark of an entry, or false if it is not in the log. Indices start at 1.
	Entry(index int) (EntryMark, bool)
}

// A Compactor is a node that discards its log up to a snapshot of the state machine.
type Compactor interface {
	Compact(ctx *Context, index int, snapshot []byte)
}

// A LogStatus is the status of a node with a log.
type LogStatus interface {
	// LogRange returns the indices of the first and the last entry that the log holds.
	LogRange() (first, last int)
}
