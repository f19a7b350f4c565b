package etcdproc

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"syscall"
)

// Process is an etcd that the agent has started.
type Process struct {
	command *exec.Cmd
	// Done is closed when the process has ended.
	Done  chan struct{}
	state *os.ProcessState
}

// Start starts etcd with the given entry settings. etcd writes to the agent's stdout and stderr.
func (c *Command) Start(e Entry) (*Process, error) {
	return start(c.Line(e), environment(os.Environ()), os.Stdout, os.Stderr)
}

// start runs a command line in the given environment. The process is killed if the agent dies. Otherwise etcd would keep running while the
// next agent starts a second etcd on the same data.
func start(line, env []string, stdout, stderr io.Writer) (*Process, error) {
	p := &Process{Done: make(chan struct{})}
	p.command = exec.Command(line[0], line[1:]...)
	p.command.Env, p.command.Stdout, p.command.Stderr = env, stdout, stderr
	p.command.SysProcAttr = dieWithParent()
	started := make(chan error)
	go func() {
		// The kernel sends the death signal when the thread that started the process ends (prctl(2), PR_SET_PDEATHSIG), so this thread
		// stays until the process has ended.
		runtime.LockOSThread()
		err := p.command.Start()
		started <- err
		if err != nil {
			return
		}
		_ = p.command.Wait()
		p.state = p.command.ProcessState
		close(p.Done)
	}()
	if err := <-started; err != nil {
		return nil, fmt.Errorf("starting etcd: %w", err)
	}
	return p, nil
}

// Signal sends a signal. It does nothing if the process has ended.
func (p *Process) Signal(s os.Signal) error {
	if err := p.command.Process.Signal(s); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return fmt.Errorf("sending %s to etcd: %w", s, err)
	}
	return nil
}

// ExitCode returns the exit code as a shell would, which is 128 plus the signal number if a signal ended the process. Call it after Done is
// closed.
func (p *Process) ExitCode() int {
	if status, ok := p.state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return 128 + int(status.Signal())
	}
	return p.state.ExitCode()
}
