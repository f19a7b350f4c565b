package lowcpu

import (
	"os/exec"
	"runtime"
	"time"

	"golang.org/x/sys/unix"
)

// timerSlack is how late a timer may fire. Go's monitor thread sleeps for 20 µs at a time, which Linux extends by only 50 µs by default.
const timerSlack = 2 * time.Millisecond

// Start starts a command with a timer slack of 2 ms, which all descendants inherit.
func Start(cmd *exec.Cmd) error {
	// A child inherits the timer slack of the thread that starts it. Errors are ignored, because they only cost CPU time.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if before, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0); err == nil {
		_ = unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(timerSlack), 0, 0, 0)
		defer func() { _ = unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(before), 0, 0, 0) }()
	}
	return cmd.Start()
}
