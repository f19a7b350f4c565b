//go:build !linux

package etcdproc

import "syscall"

func dieWithParent() *syscall.SysProcAttr { return nil }
