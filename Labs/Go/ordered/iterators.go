//go:build go1.23

package ordered

import "iter"

// All replaces maps.All.
func All[M ~map[K]V, K comparable, V any](entries M) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for it := Range(entries); it.Next() && yield(it.Key, it.Value); {
		}
	}
}

// Keys replaces maps.Keys.
func Keys[M ~map[K]V, K comparable, V any](entries M) iter.Seq[K] {
	return func(yield func(K) bool) {
		All(entries)(func(key K, _ V) bool { return yield(key) })
	}
}

// Values replaces maps.Values.
func Values[M ~map[K]V, K comparable, V any](entries M) iter.Seq[V] {
	return func(yield func(V) bool) {
		All(entries)(func(_ K, value V) bool { return yield(value) })
	}
}
