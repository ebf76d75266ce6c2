package labkit

import (
	"fmt"
	"reflect"
	"slices"
	"time"
)

const maxDescribedDepth = 40

var (
	contextType  = reflect.TypeFor[*Context]()
	durationType = reflect.TypeFor[time.Duration]()
)

// describe writes a node's fields for failure screens and replays.
func (e *encoder) describe(node Node) {
	e.isDescription = true
	defer func() { e.isDescription = false }()
	e.value(reflect.ValueOf(node), 0)
}

// describeSpecially writes a value that cannot be copied, or that reads better in another form.
// It reports whether the value was one of those.
func (e *encoder) describeSpecially(value reflect.Value, depth int) bool {
	switch kind := value.Kind(); {
	case kind == reflect.Invalid:
		return false
	case depth > maxDescribedDepth || value.Type() == contextType:
		e.text("…")
	case kind == reflect.Pointer:
		e.describePointer(value, depth)
	case kind == reflect.Interface && namesByType[typeInside(value)] == "":
		e.value(value.Elem(), depth+1)
	case kind == reflect.Map && hasPointerKeys(value.Type()):
		e.text(fmt.Sprintf("%d entries", value.Len()))
	case isBytes(value):
		e.text(fmt.Sprintf("%d B", value.Len()))
	case value.Type() == durationType:
		e.text(time.Duration(value.Int()).String())
	case kind == reflect.Uint64:
		e.raw(fmt.Sprint(value.Uint()))
	case kind == reflect.Func || kind == reflect.Chan || kind == reflect.UnsafePointer || value.CanComplex():
		e.text(value.Type().String())
	default:
		return false
	}
	return true
}

func (e *encoder) describePointer(value reflect.Value, depth int) {
	if slices.Contains(e.parents, value.Pointer()) {
		e.text("…")
		return
	}
	e.parents = append(e.parents, value.Pointer())
	e.value(value.Elem(), depth+1)
	e.parents = e.parents[:len(e.parents)-1]
}

func typeInside(value reflect.Value) reflect.Type {
	if value.IsNil() {
		return nil
	}
	return value.Elem().Type()
}

func hasPointerKeys(kind reflect.Type) bool {
	return kind.Key().Kind() == reflect.Pointer || kind.Key().Kind() == reflect.Chan
}
