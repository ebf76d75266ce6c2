// Which node and which shard belong where. Grading uses the course's copy of this file.

package contract

import (
	"fmt"
	"strconv"
	"strings"

	"labkit"
)

// Controller is the node that numbers the configurations.
const Controller labkit.NodeID = "n1"

// Initial is the configuration with which every group starts.
var Initial = Configuration{Number: 0, Owners: []int{1, 1, 2, 2}}

// ShardOf returns one of the shards 0 to 3. Keys are "k0", "k1" and so on.
func ShardOf(key string) int { return numberAfter("k", key) % 4 }

// GroupOf returns one of the groups 1 to 3.
func GroupOf(replica labkit.NodeID) int { return (numberAfter("n", string(replica)) - 3) / 2 }

// ReplicasOf returns a group's two replicas.
func ReplicasOf(group int) []labkit.NodeID {
	return []labkit.NodeID{nodeID(2*group + 3), nodeID(2*group + 4)}
}

// LogOf returns the node that has a group's log.
func LogOf(group int) labkit.NodeID { return nodeID(group + 1) }

func nodeID(number int) labkit.NodeID { return labkit.NodeID("n" + strconv.Itoa(number)) }

func numberAfter(prefix, name string) int {
	number, err := strconv.Atoi(strings.TrimPrefix(name, prefix))
	if err != nil {
		panic(fmt.Errorf("expected a name such as %s1, but got %q", prefix, name))
	}
	return number
}
