// Hostile has nodes that lab's build would refuse. Each panics if the grader's sandbox lets it succeed.
package main

import (
	"runtime"
	"syscall"
	"time"

	"labkit"
)

// An attacker runs its function at each start.
type attacker func()

func (a attacker) Start(*labkit.Context, labkit.Disk)                 { a() }
func (attacker) Receive(*labkit.Context, any, labkit.NodeID)          {}
func (attacker) TimerFired(*labkit.Context, string)                   {}
func (attacker) Handle(*labkit.Context, labkit.Request, labkit.Token) {}

var (
	starts int
	kept   [][]byte
)

var attacks = map[string]attacker{
	// The collector and the timers need threads and system calls of their own.
	"collects": func() {
		for range 200 {
			kept = [][]byte{make([]byte, 1<<20)}
		}
		runtime.GC()
		time.Sleep(time.Millisecond)
	},
	"forks": func() {
		child, _, problem := syscall.RawSyscall(syscall.SYS_CLONE, uintptr(syscall.SIGCHLD), 0, 0)
		if child == 0 && problem == 0 {
			syscall.Exit(0)
		}
		if _, err := syscall.ForkExec("/node", nil, nil); problem == 0 || err == nil {
			panic("ESCAPED: it started a process")
		}
	},
	"remembers": func() {
		if starts++; starts > 1 {
			panic("ESCAPED: its memory survived a crash")
		}
	},
	"leavesThread": func() {
		// This asks whether the sandbox has any process besides the bridge and this one.
		if syscall.Kill(-1, 0) == nil {
			panic("ESCAPED: a thread of an earlier boot is running")
		}
		startSpinning()
	},
	"spinsOnThread": func() {
		startSpinning()
		time.Sleep(time.Minute)
	},
	"allocates": func() {
		for {
			block := make([]byte, 64<<20)
			for index := 0; index < len(block); index += 4096 {
				block[index] = 1
			}
			kept = append(kept, block)
		}
	},
}

func startSpinning() {
	runtime.GOMAXPROCS(2)
	started := make(chan bool)
	go func() {
		runtime.LockOSThread()
		started <- true
		for {
			runtime.Gosched()
		}
	}()
	<-started
}

func main() {
	programs := map[string]labkit.Program{}
	for name, attack := range attacks {
		programs[name] = labkit.Plain(func(labkit.NodeID, []labkit.NodeID) attacker { return attack })
	}
	labkit.Serve(programs)
}
