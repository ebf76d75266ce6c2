package labkit

import (
	"encoding/base64"
	"fmt"
	"reflect"
	"slices"
	"strconv"
)

// Decode reads what [Encode] returned into the variable that target points to, and replaces all of
// its contents.
func Decode(data []byte, target any) (err error) {
	pointer := reflect.ValueOf(target)
	if pointer.Kind() != reflect.Pointer || pointer.IsNil() {
		return fmt.Errorf("the target must be a pointer, as in &value, but is a %T", target)
	}
	defer func() {
		switch problem := recover().(type) {
		case nil:
		case decodingError:
			err = problem.error
		default:
			panic(problem)
		}
	}()
	pointer.Elem().SetZero()
	input := scanner{data: data}
	input.value(pointer.Elem())
	return nil
}

// named reads a value with its type's name. The result is invalid for null.
func (s *scanner) named() reflect.Value {
	if s.acceptNull() {
		return reflect.Value{}
	}
	start := s.offset
	var kind reflect.Type
	if s.accept('{') && s.peek() == '"' {
		kind = typesByName[string(s.key())]
	}
	if kind == nil {
		s.offset = start
		s.fail("an interface's value")
	}
	value := reflect.New(kind).Elem()
	s.value(value)
	s.accept('}')
	return value
}

func (s *scanner) into(pointer any) { s.value(reflect.ValueOf(pointer).Elem()) }

// value reads into a target that has its zero value.
func (s *scanner) value(target reflect.Value) {
	start := s.offset
	if !s.acceptNull() && !s.fill(target) {
		s.offset = start
		s.fail(target.Type())
	}
}

// fill reports whether the next value fits the target's type.
func (s *scanner) fill(target reflect.Value) bool {
	switch kind := target.Kind(); {
	case target.CanInt():
		return s.signed(target)
	case kind == reflect.String && s.peek() == '"':
		target.SetString(string(s.text()))
		return true
	case kind == reflect.Struct:
		return s.fields(target)
	case kind == reflect.Bool:
		word := s.word()
		target.SetBool(string(word) == "true")
		return target.Bool() || string(word) == "false"
	case target.CanUint():
		number, err := strconv.ParseUint(string(s.word()), 10, target.Type().Bits())
		target.SetUint(number)
		return err == nil
	case target.CanFloat():
		number, err := strconv.ParseFloat(string(s.word()), 64)
		target.SetFloat(number)
		return err == nil
	case kind == reflect.Pointer:
		target.Set(reflect.New(target.Type().Elem()))
		return s.fill(target.Elem())
	case kind == reflect.Interface:
		value := s.named()
		fits := value.Type().AssignableTo(target.Type())
		if fits {
			target.Set(value)
		}
		return fits
	case kind == reflect.Slice || kind == reflect.Array:
		return s.list(target)
	case kind == reflect.Map:
		return s.entries(target)
	}
	return false
}

func (s *scanner) signed(target reflect.Value) bool {
	if s.peek() == '"' {
		index := slices.Index(enumNames(target.Type()), string(s.text()))
		target.SetInt(int64(index))
		return index >= 0
	}
	number, err := strconv.ParseInt(string(s.word()), 10, target.Type().Bits())
	target.SetInt(number)
	return err == nil
}

func (s *scanner) fields(target reflect.Value) bool {
	if !s.accept('{') {
		return false
	}
	keys := layoutOf(target.Type()).keys
	for index := 0; s.hasMore('}'); index++ {
		key := s.key()
		if index >= len(keys) || keys[index] != string(key) {
			index = slices.Index(keys, string(key))
		}
		if index < 0 {
			return false
		}
		field := target.Field(index)
		if !field.CanSet() {
			// It is unexported.
			field = reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
		}
		s.value(field)
	}
	return true
}

func (s *scanner) list(target reflect.Value) bool {
	if isBytes(target) && s.peek() == '"' {
		data, err := base64.StdEncoding.AppendDecode(nil, s.text())
		target.SetBytes(data)
		return err == nil
	}
	if !s.accept('[') {
		return false
	}
	for index := 0; s.hasMore(']'); index++ {
		if target.Kind() == reflect.Slice {
			target.Grow(1)
			target.SetLen(index + 1)
		} else if index >= target.Len() {
			return false
		}
		s.value(target.Index(index))
	}
	return true
}

func (s *scanner) entries(target reflect.Value) bool {
	kind := target.Type()
	opening, closing := byte('['), byte(']')
	if hasTextKeys(kind) {
		opening, closing = '{', '}'
	}
	if !s.accept(opening) {
		return false
	}
	target.Set(reflect.MakeMap(kind))
	for s.hasMore(closing) {
		key, value := reflect.New(kind.Key()).Elem(), reflect.New(kind.Elem()).Elem()
		if !s.entry(key, value, hasTextKeys(kind)) {
			return false
		}
		target.SetMapIndex(key, value)
	}
	return true
}

func (s *scanner) entry(key, value reflect.Value, isMember bool) bool {
	if !isMember {
		for _, part := range []reflect.Value{key, value} {
			if !s.accept('{') && !s.accept(',') {
				return false
			}
			s.key()
			s.value(part)
		}
		return s.accept('}')
	}
	name := string(s.key())
	s.value(value)
	if key.Kind() == reflect.String {
		key.SetString(name)
		return true
	}
	number, err := strconv.ParseInt(name, 10, 64)
	key.SetInt(number)
	return err == nil
}
