package labkit

import (
	"bytes"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"syscall"
	"unsafe"
)

// An endless recursion should fail quickly, and not at Go's own limit of 1 GB.
const maxStackBytes = 64 << 20

// Holding on to it keeps its finalizer from closing the descriptor.
var toLab = os.Stdout

func init() {
	// Standard output carries the answers, so a node's prints go to standard error.
	if os.Getenv("LAB_NODE") != "" {
		os.Stdout = os.Stderr
	}
}

// A pipe is the connection to lab.
type pipe struct{ buffer []byte }

func connect() *pipe {
	if os.Stdout == toLab {
		println("This program is run by lab. Type: lab test")
		os.Exit(0)
	}
	// The stack of a handler that hangs is that of the main thread.
	runtime.LockOSThread()
	debug.SetMaxStack(maxStackBytes)
	return &pipe{}
}

// readLine returns a line that is valid until the next call. lab sends one at a time.
func (p *pipe) readLine() []byte {
	line := p.buffer[:0]
	for !bytes.HasSuffix(line, []byte{'\n'}) {
		line = slices.Grow(line, 1<<16)
		line = line[:len(line)+transfer(syscall.SYS_READ, 0, line[len(line):cap(line)])]
	}
	p.buffer = line
	return line[:len(line)-1]
}

func (p *pipe) write(line []byte) {
	for len(line) > 0 {
		line = line[transfer(syscall.SYS_WRITE, 1, line):]
	}
}

// transfer hides the call from Go's scheduler, which would wake a second thread for each one.
// It ends the program when lab has closed the pipe.
func transfer(call, descriptor uintptr, data []byte) int {
	for {
		count, _, problem := syscall.RawSyscall(call, descriptor, uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)))
		if problem == 0 && count > 0 {
			return int(count)
		}
		if problem != syscall.EINTR {
			os.Exit(0)
		}
	}
}
