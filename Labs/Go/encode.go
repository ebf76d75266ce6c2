package labkit

import (
	"encoding/base64"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"

	"labkit/ordered"
)

// The JSON of a value may be nested up to about three times as deeply, and lab reads 1,000 levels.
const maxDepth = 300

// Encode returns a value as bytes, such as a snapshot. Equal values have equal bytes.
//
// Messages and persisted values are copied in the same way. Unlike encoding/json, it keeps
// unexported fields, the types in interfaces, and maps with any keys. An empty slice comes back as
// nil, and a nil map as an empty one.
func Encode(value any) []byte {
	var output encoder
	output.value(reflect.ValueOf(value), 0)
	return output.data
}

// An encoder writes JSON.
type encoder struct {
	data []byte
	// Whether the text is only shown to a person. It then takes any value, and is never read back.
	isDescription bool
	// In a description, the pointers that lead to the current value.
	parents []uintptr
}

func (e *encoder) raw(text string) { e.data = append(e.data, text...) }

func (e *encoder) integer(number int64) { e.data = strconv.AppendInt(e.data, number, 10) }

func (e *encoder) text(text string) {
	e.data = append(e.data, '"')
	for index := range len(text) {
		switch char := text[index]; {
		case char == '"' || char == '\\':
			e.data = append(e.data, '\\', char)
		case char < ' ':
			e.data = fmt.Appendf(e.data, `\u%04x`, char)
		default:
			e.data = append(e.data, char)
		}
	}
	e.data = append(e.data, '"')
}

// separate writes a comma, unless the list or object has only just begun.
func (e *encoder) separate() {
	if last := e.data[len(e.data)-1]; last != '[' && last != '{' {
		e.data = append(e.data, ',')
	}
}

func (e *encoder) key(name string) {
	e.separate()
	e.text(name)
	e.raw(":")
}

// named writes a value with its type's name, so that the reader needs to know no type.
func (e *encoder) named(value reflect.Value, depth int) {
	if !value.IsValid() {
		e.raw("null")
		return
	}
	e.raw("{")
	e.key(nameOf(value.Type()))
	e.value(value, depth+1)
	e.raw("}")
}

func (e *encoder) value(value reflect.Value, depth int) {
	if e.isDescription && e.describeSpecially(value, depth) {
		return
	}
	if depth > maxDepth {
		panic(fmt.Errorf("cannot copy a value of type %s that contains itself, or is nested too deeply", value.Type()))
	}
	switch kind := value.Kind(); {
	case kind == reflect.Invalid:
		e.raw("null")
	case value.CanInt():
		e.signed(value)
	case kind == reflect.String:
		if value.Len() == 0 && value.Type() == nodeIDType {
			e.raw("null")
		} else {
			e.text(value.String())
		}
	case kind == reflect.Struct:
		e.raw("{")
		for index, key := range layoutOf(value.Type()).keys {
			e.key(key)
			e.value(value.Field(index), depth+1)
		}
		e.raw("}")
	case kind == reflect.Bool:
		e.data = strconv.AppendBool(e.data, value.Bool())
	case kind == reflect.Uint64:
		// Many JSON libraries cannot read such large numbers.
		e.data = append(strconv.AppendUint(append(e.data, '"'), value.Uint(), 10), '"')
	case value.CanUint():
		e.data = strconv.AppendUint(e.data, value.Uint(), 10)
	case value.CanFloat():
		e.float(value.Float())
	case kind == reflect.Pointer:
		e.value(value.Elem(), depth+1)
	case kind == reflect.Interface:
		e.named(value.Elem(), depth)
	case kind == reflect.Slice || kind == reflect.Array:
		e.list(value, depth)
	case kind == reflect.Map:
		e.entries(value, depth)
	default:
		panic(fmt.Errorf("cannot copy a value of type %s into a message or onto the disk", value.Type()))
	}
}

func (e *encoder) signed(value reflect.Value) {
	number := value.Int()
	if names := enumNames(value.Type()); number >= 0 && number < int64(len(names)) {
		e.text(names[number])
	} else {
		e.integer(number)
	}
}

func (e *encoder) float(number float64) {
	text := strconv.FormatFloat(number, 'g', -1, 64)
	if math.IsInf(number, 0) || math.IsNaN(number) {
		e.text(text)
	} else {
		e.raw(text)
	}
}

func isBytes(value reflect.Value) bool {
	return value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8
}

func (e *encoder) list(value reflect.Value, depth int) {
	if isBytes(value) {
		e.data = append(base64.StdEncoding.AppendEncode(append(e.data, '"'), value.Bytes()), '"')
		return
	}
	e.raw("[")
	for index := range value.Len() {
		e.separate()
		e.value(value.Index(index), depth+1)
	}
	e.raw("]")
}

func (e *encoder) entries(value reflect.Value, depth int) {
	keys := value.MapKeys()
	slices.SortFunc(keys, ordered.Compare)
	// In a description, an object would be taken for a struct.
	if hasTextKeys(value.Type()) && !(e.isDescription && len(keys) > 0) {
		e.raw("{")
		for _, key := range keys {
			if key.CanInt() {
				e.key(strconv.FormatInt(key.Int(), 10))
			} else {
				e.key(key.String())
			}
			e.value(value.MapIndex(key), depth+1)
		}
		e.raw("}")
		return
	}
	e.raw("[")
	for _, key := range keys {
		e.separate()
		e.raw(`{"key":`)
		e.value(key, depth+1)
		e.raw(`,"value":`)
		e.value(value.MapIndex(key), depth+1)
		e.raw("}")
	}
	e.raw("]")
}
