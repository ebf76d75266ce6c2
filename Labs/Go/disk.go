package labkit

import (
	"fmt"
	"slices"
)

// A Disk is what a node persisted before it started. The zero value is an empty disk.
type Disk struct{ values map[string][]byte }

// Load reads the value under a key into the variable that target points to. If the key is absent,
// it leaves the variable as it is, and returns false.
func (disk Disk) Load(key string, target any) bool {
	data, isPresent := disk.values[key]
	if !isPresent {
		return false
	}
	if err := Decode(data, target); err != nil {
		panic(fmt.Errorf("disk.Load(%q): %w", key, err))
	}
	return true
}

// Keys returns all keys, sorted.
func (disk Disk) Keys() []string {
	keys := make([]string, 0, len(disk.values))
	for key := range disk.values {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}
