package mapreduce

import (
	"slices"
	"time"

	"labkit"

	"node/internal/contract"
)

const (
	attemptTimeout = 10 * time.Second
	backupDelay    = time.Second
)

// progress is what the coordinator persists, as one value.
type progress struct {
	job       contract.Submit
	remaining []Task
}

// A Coordinator hands out tasks.
type Coordinator struct {
	workers []labkit.NodeID
	job     contract.Submit
	// The unfinished tasks of the current phase.
	remaining []Task
	// The uptime at which each attempt of a task began.
	attempts map[Task][]time.Duration
}

// NewCoordinator creates the coordinator. After a crash it is created again, with an empty memory.
func NewCoordinator(id labkit.NodeID, members []labkit.NodeID) *Coordinator {
	return &Coordinator{workers: members[1:], attempts: map[Task][]time.Duration{}}
}

// Start restores the progress. It repeats the output of a finished job, which a crash may have lost.
func (c *Coordinator) Start(ctx *labkit.Context, disk labkit.Disk) {
	var saved progress
	if !disk.Load("state", &saved) {
		return
	}
	c.job, c.remaining = saved.job, saved.remaining
	if len(c.remaining) == 0 {
		ctx.Output(contract.Finished{Job: c.job.Job})
	}
}

// Handle accepts a job, and starts it if it is new.
func (c *Coordinator) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	if job := request.(contract.Submit); job.Job > c.job.Job {
		c.job = job
		c.begin("map", job.Maps)
		c.save(ctx)
	}
	ctx.Reply(contract.Accepted{}, token)
}

// Receive handles a worker's request for a task, or its report.
func (c *Coordinator) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case Ask:
		c.assign(ctx, sender)
	case Done:
		c.complete(ctx, message.Task)
	}
}

// TimerFired is never called, because the coordinator sets no timers.
func (c *Coordinator) TimerFired(ctx *labkit.Context, timer string) {}

// begin creates the tasks of a phase.
func (c *Coordinator) begin(phase string, count int) {
	c.remaining = make([]Task, count)
	for index := range c.remaining {
		c.remaining[index] = Task{Job: c.job.Job, Phase: phase, Index: index, Maps: c.job.Maps, Reduces: c.job.Reduces}
	}
	clear(c.attempts)
}

func (c *Coordinator) assign(ctx *labkit.Context, worker labkit.NodeID) {
	if task, isFound := c.choose(ctx.Uptime()); isFound {
		c.attempts[task] = append(c.attempts[task], ctx.Uptime())
		ctx.Send(task, worker)
	}
}

// choose returns a task without a running attempt, or else one that is due for a backup.
func (c *Coordinator) choose(now time.Duration) (Task, bool) {
	for _, task := range c.remaining {
		if len(c.running(task, now)) == 0 {
			return task, true
		}
	}
	for _, task := range c.remaining {
		if starts := c.running(task, now); len(starts) == 1 && now-starts[0] >= backupDelay {
			return task, true
		}
	}
	return Task{}, false
}

// running returns the start times of the task's attempts that have not timed out.
func (c *Coordinator) running(task Task, now time.Duration) []time.Duration {
	var starts []time.Duration
	for _, start := range c.attempts[task] {
		if now-start < attemptTimeout {
			starts = append(starts, start)
		}
	}
	return starts
}

// complete counts a report, but only if exactly that task is unfinished.
func (c *Coordinator) complete(ctx *labkit.Context, task Task) {
	index := slices.Index(c.remaining, task)
	if index < 0 {
		return
	}
	c.remaining = slices.Delete(c.remaining, index, index+1)
	if len(c.remaining) == 0 && task.Phase == "map" {
		c.begin("reduce", c.job.Reduces)
	}
	c.save(ctx)
	if len(c.remaining) == 0 {
		ctx.Output(contract.Finished{Job: c.job.Job})
	}
}

func (c *Coordinator) save(ctx *labkit.Context) {
	ctx.Persist("state", progress{c.job, c.remaining})
}
