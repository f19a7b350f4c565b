package apiserver

import "syscall"

// DieWithParent makes the kernel kill a process when the parent exits, even after kill -9.
func DieWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
