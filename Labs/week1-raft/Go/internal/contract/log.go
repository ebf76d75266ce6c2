package contract

import (
	"hash/fnv"

	"labkit"
)

const (
	// CompactionEntries is the number of applied entries in a log at which compaction starts.
	CompactionEntries = 32
	// MaxAppliedEntries is the most applied entries that a log may hold from stage 1D on.
	MaxAppliedEntries = 4 * CompactionEntries
)

// LogRange implements labkit.LogStatus.
func (status RaftStatus) LogRange() (first, last int) {
	return status.SnapshotIndex + 1, status.LastIndex
}

// StableHash returns a digest of a value that is the same in every process.
func StableHash(value any) uint64 {
	digest := fnv.New64a()
	digest.Write(labkit.Encode(value))
	return digest.Sum64()
}
