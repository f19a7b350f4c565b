package raftlog

import "golang.org/x/sys/unix"

// Locked returns EWOULDBLOCK if a process has locked an open segment. A running etcd locks its last segments with open file description
// locks (client/pkg/fileutil/lock_linux.go). Locked takes no lock itself.
func Locked(fd uintptr) error {
	l := unix.Flock_t{Type: unix.F_RDLCK}
	if err := unix.FcntlFlock(fd, unix.F_OFD_GETLK, &l); err != nil {
		return err
	}
	if l.Type != unix.F_UNLCK {
		return unix.EWOULDBLOCK
	}
	return nil
}
