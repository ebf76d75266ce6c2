package labkit

import (
	"reflect"
	"slices"
)

// Record is for your own tests. It calls handlers with the context of a node, and returns the
// effects that they requested. Their values are copies, as in a run.
func Record(id NodeID, handlers func(ctx *Context)) []Effect {
	var effects []Effect
	handlers(&Context{id: id, random: 1 << 63, emit: func(effect Effect) {
		effect.Value, effect.To = copyOf(effect.Value), slices.Clone(effect.To)
		effects = append(effects, effect)
	}})
	return effects
}

// DiskAfter is for your own tests. It returns the disk from which a node restarts after these effects.
func DiskAfter(effects []Effect) Disk {
	disk := Disk{values: map[string][]byte{}}
	for _, effect := range effects {
		if effect.Kind == PersistEffect {
			disk.values[effect.Name] = Encode(effect.Value)
		}
	}
	return disk
}

func copyOf(value any) any {
	if value == nil {
		return nil
	}
	copied := reflect.New(reflect.TypeOf(value))
	if err := Decode(Encode(value), copied.Interface()); err != nil {
		panic(err)
	}
	return copied.Elem().Interface()
}
