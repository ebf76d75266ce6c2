package contract

import (
	"fmt"

	"labkit"
)

// A KeyValueStore has each key's value. It does not track sessions. The zero value is an empty store.
type KeyValueStore struct {
	Values map[string]string
}

// Apply executes an operation, and returns the reply for its client.
func (store *KeyValueStore) Apply(operation KeyValueOperation) labkit.Reply {
	if store.Values == nil {
		store.Values = map[string]string{}
	}
	switch operation := operation.(type) {
	case Get:
		if value, isPresent := store.Values[operation.Key]; isPresent {
			return Value{Value: &value}
		}
		return Value{}
	case Put:
		store.Values[operation.Key] = operation.Value
	case Append:
		store.Values[operation.Key] += operation.Suffix
	case Delete:
		delete(store.Values, operation.Key)
	case CompareAndSet:
		if !store.holds(operation.Key, operation.Expected) {
			return Swapped{Succeeded: false}
		}
		store.Values[operation.Key] = operation.New
		return Swapped{Succeeded: true}
	default:
		panic(fmt.Errorf("Apply needs a Get, Put, Append, Delete or CompareAndSet, but got %T", operation))
	}
	return Done{}
}

// holds reports whether a key has the expected value. nil expects the key to be absent.
func (store *KeyValueStore) holds(key string, expected *string) bool {
	value, isPresent := store.Values[key]
	if expected == nil {
		return !isPresent
	}
	return isPresent && value == *expected
}
