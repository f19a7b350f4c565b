//go:build !linux

package apiserver

import "syscall"

// DieWithParent does nothing on this platform. Processes that a test leaves behind must be killed manually.
func DieWithParent() *syscall.SysProcAttr { return nil }
