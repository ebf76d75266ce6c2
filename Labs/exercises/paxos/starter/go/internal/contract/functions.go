// The nodes' roles, and the order of ballots. Grading uses the course's copy of this file.

package contract

import (
	"cmp"
	"fmt"
	"slices"

	"labkit"
)

// Proposers are the nodes that get clients' requests. In stages PD and PE, these are the replicas.
var Proposers = []labkit.NodeID{"n1", "n2", "n3"}

// AcceptorsOf returns the members that are not proposers.
func AcceptorsOf(members []labkit.NodeID) []labkit.NodeID {
	return slices.DeleteFunc(slices.Clone(members), func(node labkit.NodeID) bool {
		return slices.Contains(Proposers, node)
	})
}

// NoBallot is lower than every ballot that is used, because rounds start at 1.
var NoBallot = Ballot{Round: 0, Proposer: "n1"}

// Compare returns -1, 0 or +1 if b is lower than, equal to or higher than other.
func (b Ballot) Compare(other Ballot) int {
	return cmp.Or(cmp.Compare(b.Round, other.Round), cmp.Compare(b.Proposer, other.Proposer))
}

// Less reports whether b is lower than other.
func (b Ballot) Less(other Ballot) bool { return b.Compare(other) < 0 }

// String writes a ballot as verdicts do, such as "2.n1".
func (b Ballot) String() string { return fmt.Sprintf("%d.%s", b.Round, b.Proposer) }

// A Batch is the value of a slot: commands, which are applied in order. The empty batch is a no-op.
type Batch = []GetOrAppend
