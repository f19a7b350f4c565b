package sandbox

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"
)

// doorFD is the file descriptor of the listener that is inherited from the supervisor.
const doorFD = 3

// Init is PID 1 of the sandbox. It creates the root file system, starts the manager and reaps orphans. The manager is a separate process,
// and so can wait for child processes in the usual way.
func Init(configPath string) error {
	var c Config
	if err := ReadJSON(configPath, &c); err != nil {
		return err
	}
	PrecedePods(c.Layout.ID())
	// Open the executable before makeRoot hides the host's /proc. The sandbox has no path to the file.
	exe, err := os.Open("/proc/self/exe")
	if err != nil {
		return fmt.Errorf("opening the lab's executable: %w", err)
	}
	readable := []string{c.Layout.Cache, c.Kubernetes, c.Etcd, c.CoreDNS}
	if err := makeRoot([]string{c.Layout.Dir}, readable); err != nil {
		return err
	}
	if err := unix.Sethostname([]byte("etcdmember-lab")); err != nil {
		return fmt.Errorf("naming the sandbox: %w", err)
	}
	cmd := exec.Command(fmt.Sprintf("/proc/self/fd/%d", doorFD+1), "sandbox", "manage", configPath)
	cmd.Args[0] = "lab"
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.ExtraFiles = []*os.File{os.NewFile(doorFD, "door"), exe}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("starting the manager: %w", err)
	}
	for {
		var status syscall.WaitStatus
		pid, err := syscall.Wait4(-1, &status, 0, nil)
		if err == syscall.EINTR {
			continue
		}
		if err != nil {
			return fmt.Errorf("waiting for the sandbox's processes: %w", err)
		}
		if pid == cmd.Process.Pid {
			return fmt.Errorf("the manager ended: exit status %d, signal %d", status.ExitStatus(), status.Signal())
		}
	}
}

// Door returns the host listener that the manager has inherited.
func Door() (net.Listener, error) {
	listener, err := net.FileListener(os.NewFile(doorFD, "door"))
	if err != nil {
		return nil, fmt.Errorf("taking over the lab's port: %w", err)
	}
	return listener, nil
}

// ownNamespaces are the attributes of the process that runs Init.
func ownNamespaces() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWPID | syscall.CLONE_NEWNS | syscall.CLONE_NEWNET | syscall.CLONE_NEWUTS | syscall.CLONE_NEWIPC,
		Pdeathsig:  syscall.SIGKILL,
	}
}
