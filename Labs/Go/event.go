package labkit

import (
	"strconv"
	"time"
)

// An event is one line from lab. `lab read json-protocol` describes its fields.
type event struct {
	kind, program, name string
	node, from          NodeID
	members             []NodeID
	token               Token
	uptime, wall        time.Duration
	random              uint64
	wantsSources        bool
	index, first, last  int
	snapshot            []byte
	body                any
	disk                Disk
}

// read avoids reflection for the keys that every event has.
func (e *event) read(line []byte) {
	*e = event{}
	input := scanner{data: line}
	input.accept('{')
	for input.hasMore('}') {
		switch string(input.key()) {
		case "event":
			e.kind = string(input.text())
		case "node":
			e.node = NodeID(input.text())
		case "uptime_ms":
			e.uptime = duration(input.word())
		case "wall_ms":
			e.wall = duration(input.word())
		case "random":
			e.random, _ = strconv.ParseUint(string(input.word()), 10, 64)
		case "from":
			e.from = NodeID(input.text())
		case "body":
			e.body = input.named().Interface()
		case "name":
			e.name = string(input.text())
		case "token":
			e.token = Token(input.text())
		case "program":
			e.program = string(input.text())
		case "disk":
			e.disk = readDisk(&input)
		case "members":
			input.into(&e.members)
		case "sources":
			input.into(&e.wantsSources)
		case "index":
			input.into(&e.index)
		case "snapshot":
			input.into(&e.snapshot)
		case "first":
			input.into(&e.first)
		case "last":
			input.into(&e.last)
		default:
			input.skip()
		}
	}
}

func readDisk(input *scanner) Disk {
	disk := Disk{values: map[string][]byte{}}
	input.accept('{')
	for input.hasMore('}') {
		key := string(input.key())
		disk.values[key] = input.skip()
	}
	return disk
}

// duration reads milliseconds, which lab writes with three decimals.
func duration(milliseconds []byte) time.Duration {
	var microseconds time.Duration
	for _, char := range milliseconds {
		if char >= '0' {
			microseconds = 10*microseconds + time.Duration(char-'0')
		}
	}
	if milliseconds[0] == '-' {
		microseconds = -microseconds
	}
	return microseconds * time.Microsecond
}
