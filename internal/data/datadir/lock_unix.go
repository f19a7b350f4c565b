//go:build unix

package datadir

import "golang.org/x/sys/unix"

func lockShared(fd uintptr) error { return unix.Flock(int(fd), unix.LOCK_SH|unix.LOCK_NB) }
