// Package gossip has nodes that keep the same data without a leader. Add files as you like.
package gossip

import (
	"slices"

	"labkit"
)

// peersOf returns all members except the node itself.
func peersOf(id labkit.NodeID, members []labkit.NodeID) []labkit.NodeID {
	return slices.DeleteFunc(slices.Clone(members), func(node labkit.NodeID) bool { return node == id })
}
