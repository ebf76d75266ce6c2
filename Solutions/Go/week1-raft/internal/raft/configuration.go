package raft

import (
	"slices"

	"labkit"
)

// A nodeSet is a set of nodes. All of its values are true.
type nodeSet map[labkit.NodeID]bool

// A configuration is one node's view of the members as of a log index. The node itself may not be
// a member.
type configuration struct {
	members      []labkit.NodeID
	index        int
	peers        []labkit.NodeID
	includesSelf bool
}

func newConfiguration(id labkit.NodeID, members []labkit.NodeID, index int) configuration {
	return configuration{
		members:      members,
		index:        index,
		peers:        without(members, id),
		includesSelf: slices.Contains(members, id),
	}
}

// without returns a new slice of all members but one.
func without(members []labkit.NodeID, node labkit.NodeID) []labkit.NodeID {
	return slices.DeleteFunc(slices.Clone(members), func(member labkit.NodeID) bool { return member == node })
}

func (c configuration) majority() int { return len(c.members)/2 + 1 }

// isMajority reports whether these nodes include more than half of the members.
func (c configuration) isMajority(nodes nodeSet) bool {
	count := 0
	for _, member := range c.members {
		if nodes[member] {
			count++
		}
	}
	return count >= c.majority()
}

// reachedByMajority returns the highest number that a majority has reached, given the peers' and
// this node's.
func (c configuration) reachedByMajority(progress map[labkit.NodeID]int, own int) int {
	numbers := make([]int, 0, len(c.members))
	for _, peer := range c.peers {
		numbers = append(numbers, progress[peer])
	}
	if c.includesSelf {
		numbers = append(numbers, own)
	}
	slices.Sort(numbers)
	return numbers[len(numbers)-c.majority()]
}
