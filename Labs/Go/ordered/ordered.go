// Package ordered visits a map's entries in the order of their keys.
//
// Go's own order is random, so a run could not be repeated. lab's build therefore rewrites each
// loop over a map to use this package. Your code does not need to import it.
package ordered

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
)

// An Iterator follows Go's rules for a map that changes during a loop: a deleted entry is skipped,
// and a new one may be.
type Iterator[K comparable, V any] struct {
	Key     K
	Value   V
	entries map[K]V
	pending []K
}

// Range returns an iterator that is before the first entry.
func Range[M ~map[K]V, K comparable, V any](entries M) *Iterator[K, V] {
	keys := make([]K, 0, len(entries))
	for key := range entries {
		keys = append(keys, key)
	}
	switch common := any(keys).(type) {
	case []int:
		slices.Sort(common)
	case []string:
		slices.Sort(common)
	default:
		slices.SortFunc(keys, func(a, b K) int { return Compare(reflect.ValueOf(&a).Elem(), reflect.ValueOf(&b).Elem()) })
	}
	return &Iterator[K, V]{entries: entries, pending: keys}
}

// Next moves to the next entry, and reports whether there is one.
func (it *Iterator[K, V]) Next() bool {
	for len(it.pending) > 0 {
		var isPresent bool
		it.Key, it.pending = it.pending[0], it.pending[1:]
		if it.Value, isPresent = it.entries[it.Key]; isPresent {
			return true
		}
	}
	return false
}

// DeleteFunc replaces maps.DeleteFunc.
func DeleteFunc[M ~map[K]V, K comparable, V any](entries M, isDeleted func(K, V) bool) {
	for it := Range(entries); it.Next(); {
		if isDeleted(it.Key, it.Value) {
			delete(entries, it.Key)
		}
	}
}

// Compare orders two keys of one type. It panics for pointers, whose order differs between runs.
func Compare(a, b reflect.Value) int {
	switch kind := a.Kind(); {
	case kind == reflect.String:
		return cmp.Compare(a.String(), b.String())
	case a.CanInt():
		return cmp.Compare(a.Int(), b.Int())
	case a.CanUint():
		return cmp.Compare(a.Uint(), b.Uint())
	case a.CanFloat():
		return cmp.Compare(a.Float(), b.Float())
	case kind == reflect.Bool:
		return cmp.Compare(rank(a.Bool()), rank(b.Bool()))
	case kind == reflect.Struct:
		return compareParts(a.NumField(), a.Field, b.Field)
	case kind == reflect.Array:
		return compareParts(a.Len(), a.Index, b.Index)
	case kind != reflect.Interface:
		panic(fmt.Errorf("the order of map keys of type %s differs between runs: use an id as the key", a.Type()))
	case a.IsNil() || b.IsNil():
		return cmp.Compare(rank(!a.IsNil()), rank(!b.IsNil()))
	case a.Elem().Type() != b.Elem().Type():
		return cmp.Compare(a.Elem().Type().String(), b.Elem().Type().String())
	default:
		return Compare(a.Elem(), b.Elem())
	}
}

func compareParts(count int, a, b func(int) reflect.Value) int {
	for index := range count {
		if order := Compare(a(index), b(index)); order != 0 {
			return order
		}
	}
	return 0
}

func rank(value bool) int {
	if value {
		return 1
	}
	return 0
}
