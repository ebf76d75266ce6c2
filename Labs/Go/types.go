package labkit

import (
	"fmt"
	"reflect"
	"strings"
)

var (
	// Whether lab runs this program.
	isServing bool

	namesByType = map[reflect.Type]string{}
	typesByName = map[string]reflect.Type{}
	layouts     = map[reflect.Type]*layout{}
	nodeIDType  = reflect.TypeFor[NodeID]()
	enumType    = reflect.TypeFor[Enum]()
)

func init() {
	for _, value := range []any{false, 0, int64(0), uint64(0), 0.0, "", []byte{}, []int{}, []string{}, []any{}} {
		register(reflect.TypeOf(value), fmt.Sprintf("%T", value))
	}
	Register[NodeID]("labkit.NodeID")
	Register[Token]("labkit.Token")
}

// Register gives a type the name under which it travels as a message or inside an interface.
//
// lab's build registers every type that is declared outside a function and is not generic.
func Register[T any](name string) { register(reflect.TypeFor[T](), name) }

func register(kind reflect.Type, name string) {
	namesByType[kind] = name
	typesByName[name] = kind
}

// nameOf returns a registered type's name.
func nameOf(kind reflect.Type) string {
	if name, isRegistered := namesByType[kind]; isRegistered {
		return name
	}
	if kind.Kind() == reflect.Pointer {
		panic(fmt.Errorf("cannot send a pointer as a message or in an interface: use %s without &", kind.Elem()))
	}
	if !isServing {
		// Under go test, no build has registered the types, and all nodes are in this process.
		register(kind, kind.String())
		return kind.String()
	}
	panic(fmt.Errorf("cannot send the type %s: declare a type for it outside any function, without type parameters", kind))
}

// A layout is what the encoder and the decoder would otherwise look up for each value of a type.
type layout struct {
	// The JSON key of each field of a struct.
	keys []string
	// The names of an Enum's values.
	names []string
}

func layoutOf(kind reflect.Type) *layout {
	if known := layouts[kind]; known != nil {
		return known
	}
	made := &layout{}
	if kind.Kind() == reflect.Struct {
		for index := range kind.NumField() {
			field := kind.Field(index)
			key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if key == "" || key == "-" {
				key = field.Name
			}
			made.keys = append(made.keys, key)
		}
	} else if kind.Implements(enumType) {
		made.names = reflect.Zero(kind).Interface().(Enum).Names()
	}
	layouts[kind] = made
	return made
}

// enumNames returns nil unless the integer type is an Enum.
func enumNames(kind reflect.Type) []string {
	if kind.NumMethod() == 0 {
		return nil
	}
	return layoutOf(kind).names
}

// hasTextKeys reports whether a map is a JSON object. Any other is a list of keys with their values.
func hasTextKeys(kind reflect.Type) bool {
	key := kind.Key().Kind()
	return key == reflect.String || key == reflect.Int
}
