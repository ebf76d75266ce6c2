package mapreduce

import (
	"fmt"
	"slices"
	"time"

	"labkit"

	"node/internal/contract"
)

const askInterval = 200 * time.Millisecond

// A Worker runs one task at a time.
type Worker struct {
	id          labkit.NodeID
	incarnation int
	// Nil while the worker is idle.
	task *Task
	// The task's requests to the store. Only the first one has been sent.
	requests []any
}

// NewWorker creates a worker. After a crash it is created again, with an empty memory.
func NewWorker(id labkit.NodeID, members []labkit.NodeID) *Worker {
	return &Worker{id: id}
}

// Start begins a new incarnation, and asks for a task.
func (w *Worker) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("incarnation", &w.incarnation)
	w.incarnation++
	ctx.Persist("incarnation", w.incarnation)
	w.ask(ctx)
}

// Receive takes a task if the worker is idle, or else the store's answer to the open request.
func (w *Worker) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	if w.task == nil {
		if task, isTask := message.(Task); isTask {
			w.task = &task
			ctx.CancelTimer("ask")
			w.requests = []any{contract.Read{Names: sources(task)}}
			w.proceed(ctx)
		}
		return
	}
	if !w.isAwaited(message) {
		return
	}
	w.requests = w.requests[1:]
	if contents, isContents := message.(contract.Contents); isContents {
		for name, lines := range run(*w.task, contents.Lines) {
			w.planWrites(name, lines)
		}
	}
	w.proceed(ctx)
}

// TimerFired asks for a task again.
func (w *Worker) TimerFired(ctx *labkit.Context, timer string) {
	w.ask(ctx)
}

// Handle is never called, because clients send no requests to a worker.
func (w *Worker) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {}

func (w *Worker) ask(ctx *labkit.Context) {
	ctx.Send(Ask{}, contract.Coordinator)
	ctx.SetTimer("ask", askInterval)
}

// isAwaited reports whether a message answers the open request. The store also answers the requests
// of earlier incarnations.
func (w *Worker) isAwaited(answer any) bool {
	switch request := w.requests[0].(type) {
	case contract.Read:
		contents, isContents := answer.(contract.Contents)
		return isContents && slices.Equal(contents.Names, request.Names)
	case contract.Append:
		return answer == contract.Appended{Name: request.Name}
	case contract.Rename:
		return answer == contract.Renamed{Source: request.Source}
	}
	return false
}

// planWrites adds the requests that write a file under a temporary name, and then publish it.
func (w *Worker) planWrites(name string, lines []string) {
	temporary := fmt.Sprintf("tmp-%s.%d-%s", w.id, w.incarnation, name)
	for start := 0; start < len(lines); start += contract.MaxAppendLines {
		end := min(start+contract.MaxAppendLines, len(lines))
		w.requests = append(w.requests, contract.Append{Name: temporary, Lines: lines[start:end]})
	}
	w.requests = append(w.requests, contract.Rename{Source: temporary, Target: name})
}

// proceed sends the next request, or reports the task if none is left.
func (w *Worker) proceed(ctx *labkit.Context) {
	if len(w.requests) > 0 {
		ctx.Send(w.requests[0], contract.Store)
		return
	}
	ctx.Send(Done{Task: *w.task}, contract.Coordinator)
	w.task = nil
	w.ask(ctx)
}
