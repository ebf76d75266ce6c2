package tests

import (
	"fmt"
	"math"
	"math/rand"
	"reflect"
	"strings"
	"testing"
	"testing/quick"
	"time"

	"labkit"
)

type point struct{ X, Y int8 }

type everything struct {
	Number   int
	Small    uint16
	Large    uint64
	Fraction float64
	IsSet    bool
	Text     string
	Node     labkit.NodeID
	Bytes    []byte
	Pair     [2]string
	Optional *point
	Lists    [][]int
	ByText   map[string]int
	ByNumber map[int][]string
	ByStruct map[point]bool
	Tagged   int `json:"tagged,omitempty"`
}

func roundTrip[T any](t *testing.T, value T) T {
	t.Helper()
	var copied T
	if err := labkit.Decode(labkit.Encode(value), &copied); err != nil {
		t.Fatalf("%+v: %v", value, err)
	}
	return copied
}

func TestRandomValuesComeBack(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	for range 500 {
		generated, _ := quick.Value(reflect.TypeFor[everything](), random)
		value := generated.Interface().(everything)
		copied := roundTrip(t, value)
		// Printing does not tell an empty slice from nil, but shows a pointer's address.
		if !reflect.DeepEqual(copied.Optional, value.Optional) {
			t.Fatalf("expected %v, but saw %v", value.Optional, copied.Optional)
		}
		copied.Optional = value.Optional
		if fmt.Sprint(copied) != fmt.Sprint(value) {
			t.Fatalf("expected %v, but saw %v", value, copied)
		}
	}
}

func TestWhatEncodingJSONLosesComesBack(t *testing.T) {
	type private struct {
		text     string
		inside   any
		when     time.Time
		infinite float64
	}
	value := private{"\xff\x00\n\"\\", point{1, 2}, time.Unix(5, 6).UTC(), math.Inf(-1)}
	if copied := roundTrip(t, value); copied != value {
		t.Errorf("expected %v, but saw %v", value, copied)
	}
}

func TestAnotherTypeIsAnError(t *testing.T) {
	var wrong struct{ Z int }
	for _, data := range []string{`{"X":1,"Y":2}`, `"text"`, `[1]`, `{"Z":"1"}`, `{"Z":`, ``} {
		if labkit.Decode([]byte(data), &wrong) == nil {
			t.Errorf("expected an error for %q", data)
		}
	}
}

func TestValuesThatCannotBeCopiedAreNamed(t *testing.T) {
	type ring struct{ next *ring }
	cycle := &ring{}
	cycle.next = cycle
	for expected, value := range map[string]any{
		"contains itself": cycle, "chan int": make(chan int), "without &": []any{&point{}},
		"use an id": map[*point]bool{{}: true, {X: 1}: true},
	} {
		func() {
			defer func() {
				if seen := fmt.Sprint(recover()); !strings.Contains(seen, expected) {
					t.Errorf("expected a panic with %q, but saw %s", expected, seen)
				}
			}()
			labkit.Encode(value)
		}()
	}
}

func TestARestartReadsCopiesOfWhatWasPersisted(t *testing.T) {
	log := []int{1}
	effects := labkit.Record("n1", func(ctx *labkit.Context) {
		ctx.Persist("log", log)
		log[0] = 2
	})
	var loaded []int
	if disk := labkit.DiskAfter(effects); !disk.Load("log", &loaded) || loaded[0] != 1 || disk.Load("other", &loaded) {
		t.Errorf("expected only the log [1], but saw %v under %v", loaded, disk.Keys())
	}
}
