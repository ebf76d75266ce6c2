package labkit

import (
	"math"
	"reflect"
	"time"
)

// An event is one line from lab. `lab read json-protocol` describes its fields.
type event struct {
	Kind         string   `json:"event"`
	Node         NodeID   `json:"node"`
	Uptime       float64  `json:"uptime_ms"`
	Wall         float64  `json:"wall_ms"`
	Random       uint64   `json:"random"`
	WantsSources bool     `json:"sources"`
	Program      string   `json:"program"`
	Members      []NodeID `json:"members"`
	From         NodeID   `json:"from"`
	Name         string   `json:"name"`
	Token        Token    `json:"token"`
	Index        int      `json:"index"`
	Snapshot     []byte   `json:"snapshot"`
	First        int      `json:"first"`
	Last         int      `json:"last"`
	body         any
	disk         Disk
}

func (e *event) read(line []byte) {
	*e = event{}
	fields := reflect.ValueOf(e).Elem()
	keys := layoutOf(fields.Type()).keys
	input := scanner{data: line}
	input.accept('{')
	for input.hasMore('}') {
		switch key := input.key(); string(key) {
		case "body":
			e.body = input.named().Interface()
		case "disk":
			e.disk = readDisk(&input)
		default:
			readField(&input, fields, keys, key)
		}
	}
}

func readField(input *scanner, fields reflect.Value, keys []string, key []byte) {
	for index, known := range keys {
		if known == string(key) {
			input.value(fields.Field(index))
			return
		}
	}
	input.skip()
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

// duration converts milliseconds that are a whole number of microseconds.
func duration(milliseconds float64) time.Duration {
	return time.Duration(math.Round(milliseconds*1000)) * time.Microsecond
}
