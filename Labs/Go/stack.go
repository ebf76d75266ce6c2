package labkit

import (
	"fmt"
	"runtime"
	"strings"
)

const (
	sourceFolder = "/internal/"
	// lab's build gives the student's module this name.
	modulePrefix = "node" + sourceFolder
	maxCalls     = 32
)

// writePanic must be called while the panicking calls are still on the stack.
func (s *server) writePanic(problem any) {
	if missing, isMissing := problem.(NotImplemented); isMissing {
		s.answer.key("unimplemented")
		s.answer.text(missing.Task)
	} else {
		s.answer.key("error")
		s.answer.text(fmt.Sprint("panic: ", problem))
	}
	s.writeStack()
}

// writeStack lists the calls of the student's functions, innermost first.
func (s *server) writeStack() {
	var addresses [maxCalls]uintptr
	frames := runtime.CallersFrames(addresses[:runtime.Callers(2, addresses[:])])
	s.answer.key("stack")
	s.answer.raw("[")
	for frame, hasMore := frames.Next(); hasMore; frame, hasMore = frames.Next() {
		folder := strings.LastIndex(frame.File, sourceFolder)
		if !strings.HasPrefix(frame.Function, modulePrefix) || folder < 0 {
			continue
		}
		s.answer.separate()
		s.answer.raw(`{"function":`)
		s.answer.text(shortName(frame.Function))
		s.answer.key("file")
		s.answer.text(frame.File[folder+len(sourceFolder):])
		s.answer.key("line")
		s.answer.integer(int64(frame.Line))
		s.answer.raw("}")
	}
	s.answer.raw("]")
}

// shortName turns "node/internal/raft.(*Raft).Start" into "Start".
func shortName(function string) string {
	_, name, _ := strings.Cut(function[strings.LastIndex(function, "/"):], ".")
	if _, method, isMethod := strings.Cut(name, ")."); isMethod {
		return method
	}
	return name
}
