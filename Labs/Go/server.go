package labkit

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"time"
)

// After a restart, lab asks for the rest of a long log.
const maxReportedEntries = 64

// A server answers lab's events with its nodes.
type server struct {
	programs map[string]Program
	nodes    map[NodeID]*hostedNode
	event    event
	context  Context
	answer   encoder
}

// Serve is the main function of your program. It answers each line from lab with one line.
func Serve(programs map[string]Program) {
	lab := connect()
	isServing = true
	s := &server{programs: programs, nodes: map[NodeID]*hostedNode{}}
	s.context.emit = s.writeEffect
	for {
		s.handle(lab.readLine())
		lab.write(s.answer.data)
	}
}

func (s *server) handle(line []byte) {
	s.answer.data = append(s.answer.data[:0], '{')
	defer func() {
		if problem := recover(); problem != nil {
			s.answer.data = append(s.answer.data[:0], '{')
			s.writePanic(problem)
		}
		s.answer.raw("}\n")
	}()
	event := &s.event
	event.read(line)
	if event.kind == "start" {
		created := s.programs[event.program](event.node, event.members)
		s.nodes[event.node] = &created
	}
	hosted := s.nodes[event.node]
	switch event.kind {
	case "start", "message", "timer", "request", "compact":
		s.answer.raw(`"effects":[`)
		s.callHandler(hosted.node)
		s.answer.raw("]")
		s.writeStatus(hosted)
	case "entries":
		s.writeLog(hosted.node, event.first, event.last)
	case "describe":
		s.answer.key("state")
		s.answer.describe(hosted.node)
	}
}

func (s *server) callHandler(node Node) {
	event, ctx := &s.event, &s.context
	ctx.id, ctx.random, ctx.embedded = event.node, event.random, nil
	ctx.uptime, ctx.wall = event.uptime, event.wall
	switch event.kind {
	case "start":
		node.Start(ctx, event.disk)
	case "message":
		node.Receive(ctx, event.body, event.from)
	case "timer":
		node.TimerFired(ctx, event.name)
	case "request":
		node.Handle(ctx, event.body.(Request), event.token)
	case "compact":
		node.(Compactor).Compact(ctx, event.index, event.snapshot)
	}
}

// writeEffect encodes a value at once, so that later changes do not affect it.
func (s *server) writeEffect(effect Effect) {
	answer, value := &s.answer, reflect.ValueOf(effect.Value)
	answer.separate()
	answer.raw("{")
	answer.key(string(effect.Kind))
	switch effect.Kind {
	case SendEffect:
		s.writeTyped(value)
		answer.raw(`,"to":[`)
		for _, receiver := range effect.To {
			if receiver == "" {
				panic(errors.New("cannot send to the empty NodeID, which stands for no node"))
			}
			answer.separate()
			answer.text(string(receiver))
		}
		answer.raw("]")
	case SetTimerEffect:
		answer.text(effect.Name)
		answer.key("after_ms")
		answer.data = strconv.AppendFloat(answer.data, float64(effect.After)/float64(time.Millisecond), 'f', -1, 64)
	case CancelTimerEffect:
		answer.text(effect.Name)
	case PersistEffect:
		answer.text(effect.Name)
		answer.key("value")
		answer.value(value, 0)
	case ReplyEffect:
		s.writeTyped(value)
		answer.key("to")
		answer.text(string(effect.Token))
	case OutputEffect:
		s.writeTyped(value)
	}
	if s.event.wantsSources {
		s.writeStack()
	}
	answer.raw("}")
}

func (s *server) writeTyped(value reflect.Value) {
	if !value.IsValid() {
		panic(errors.New("a message, a reply or an output cannot be nil"))
	}
	s.answer.named(value, 0)
}

// writeStatus leaves out a status that has not changed.
func (s *server) writeStatus(hosted *hostedNode) {
	if hosted.status == nil {
		return
	}
	status, start := hosted.status(), len(s.answer.data)
	s.answer.key("status")
	s.answer.value(reflect.ValueOf(status), 0)
	if written := s.answer.data[start:]; bytes.Equal(written, hosted.reported) {
		s.answer.data = s.answer.data[:start]
	} else {
		hosted.reported = append(hosted.reported[:0], written...)
	}
	if log, hasLog := status.(LogStatus); hasLog {
		// lab reads backwards up to the first entry that it knows.
		first, last := log.LogRange()
		s.writeLog(hosted.node, max(first, min(hosted.lastIndex, last), last-maxReportedEntries), last)
		hosted.lastIndex = last
	}
}

func (s *server) writeLog(node Node, first, last int) {
	s.answer.key("log")
	s.answer.raw("[")
	for index := first; index <= last; index++ {
		mark, isPresent := node.(Log).Entry(index)
		if !isPresent {
			panic(fmt.Errorf("Entry(%d) returned false, although the status says that the log holds this index", index))
		}
		s.answer.separate()
		s.answer.value(reflect.ValueOf(mark), 0)
	}
	s.answer.raw("]")
}
