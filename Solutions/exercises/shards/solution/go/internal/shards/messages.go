package shards

// These messages are also entries of the log.

// A Transfer has a shard as it was when the configuration Number gave it to the group To.
type Transfer struct {
	Number int
	Shard  int
	To     int
	Data   Shard
}

// Received tells the old owner that the new owner has installed a shard.
type Received struct {
	Number int
	Shard  int
}

func (r Received) acknowledges(transfer Transfer) bool {
	return r.Number == transfer.Number && r.Shard == transfer.Shard
}
