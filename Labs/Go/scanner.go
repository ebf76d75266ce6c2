package labkit

import (
	"bytes"
	"fmt"
	"strconv"
)

// A scanner reads the JSON that lab and the encoder write, which has no spaces.
//
// Its methods panic with a decodingError.
type scanner struct {
	data   []byte
	offset int
}

type decodingError struct{ error }

func (s *scanner) fail(expected any) {
	rest := s.data[min(s.offset, len(s.data)):]
	panic(decodingError{fmt.Errorf("cannot read %.60q as %v", rest, expected)})
}

func (s *scanner) peek() byte {
	if s.offset >= len(s.data) {
		return 0
	}
	return s.data[s.offset]
}

func (s *scanner) accept(char byte) bool {
	if s.peek() != char {
		return false
	}
	s.offset++
	return true
}

func (s *scanner) acceptNull() bool {
	if s.peek() != 'n' {
		return false
	}
	s.offset += len("null")
	return true
}

// hasMore reports whether a list or an object has another part before its closing bracket.
func (s *scanner) hasMore(closing byte) bool {
	if s.offset >= len(s.data) {
		s.fail(string(closing))
	}
	s.accept(',')
	return !s.accept(closing)
}

// key returns an object's next key. The bytes may belong to the input.
func (s *scanner) key() []byte {
	key := s.text()
	s.accept(':')
	return key
}

// text returns the contents of a string. The bytes may belong to the input.
func (s *scanner) text() []byte {
	if !s.accept('"') {
		s.fail("a string")
	}
	var unescaped []byte
	for start := s.offset; s.offset < len(s.data); s.offset++ {
		switch s.data[s.offset] {
		case '"':
			s.offset++
			if unescaped == nil {
				return s.data[start : s.offset-1]
			}
			return append(unescaped, s.data[start:s.offset-1]...)
		case '\\':
			unescaped = append(unescaped, s.data[start:s.offset]...)
			unescaped = append(unescaped, s.escape())
			start = s.offset + 1
		}
	}
	s.fail("a string")
	return nil
}

// escape reads \", \\ or \u00XX, and stops on its last byte. Neither writer uses any other.
func (s *scanner) escape() byte {
	s.offset++
	if s.peek() != 'u' {
		return s.peek()
	}
	digits := s.data[s.offset+1 : min(s.offset+5, len(s.data))]
	code, err := strconv.ParseUint(string(digits), 16, 8)
	if err != nil {
		s.fail("an escape")
	}
	s.offset += len(digits)
	return byte(code)
}

// word returns a number, true or false. A number may be in quotes.
func (s *scanner) word() []byte {
	if s.peek() == '"' {
		return s.text()
	}
	start := s.offset
	for char := s.peek(); char != ',' && char != '}' && char != ']' && char != 0; char = s.peek() {
		s.offset++
	}
	return s.data[start:s.offset]
}

// skip returns a copy of the next value's JSON.
func (s *scanner) skip() []byte {
	start := s.offset
	for depth := 0; s.offset == start || depth > 0; {
		switch s.peek() {
		case '{', '[':
			depth++
			s.offset++
		case '}', ']':
			depth--
			s.offset++
		case ',', ':':
			s.offset++
		case 0:
			s.fail("a value")
		default:
			s.word()
		}
	}
	return bytes.Clone(s.data[start:s.offset])
}
