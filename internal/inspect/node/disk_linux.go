package node

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// databaseAt returns the open database file, as /proc/PID/fd/N, of the local etcd that listens at an endpoint. The result is empty if there
// is no such process, or no permission to inspect the process. A default path would be unreliable, because the data can be elsewhere and a
// local port can be a tunnel to another node.
func databaseAt(endpoint string) string {
	_, host, _ := strings.Cut(endpoint, "://")
	at, err := netip.ParseAddrPort(strings.Replace(host, "localhost:", "127.0.0.1:", 1))
	if err != nil || !isLocalAddress(at.Addr()) {
		return ""
	}
	v4, _ := os.ReadFile("/proc/net/tcp")
	v6, _ := os.ReadFile("/proc/net/tcp6")
	socket := listener(string(v4)+string(v6), at)
	if socket == "" {
		return ""
	}
	names, _ := filepath.Glob("/proc/[0-9]*/comm")
	for _, file := range names {
		if name, _ := os.ReadFile(file); !bytes.HasPrefix(name, []byte("etcd")) && !bytes.HasPrefix(name, []byte("k3s")) {
			continue
		}
		open, _ := filepath.Glob(filepath.Dir(file) + "/fd/*")
		listens := slices.ContainsFunc(open, func(fd string) bool { return target(fd) == socket })
		if i := slices.IndexFunc(open, isDatabase); listens && i >= 0 {
			return open[i]
		}
	}
	return ""
}

// listener searches the table of /proc/net/tcp for the socket that listens at an address. The result has the form of a link target in
// /proc/PID/fd, or is empty if there is no such socket.
func listener(table string, at netip.AddrPort) string {
	const address, state, inode, listening = 1, 3, 9, "0A"
	var wanted []string
	for _, ip := range []netip.Addr{at.Addr(), netip.IPv4Unspecified(), netip.IPv6Unspecified()} {
		text := ""
		for word := range slices.Chunk(ip.AsSlice(), 4) {
			text += fmt.Sprintf("%08X", binary.NativeEndian.Uint32(word))
		}
		wanted = append(wanted, fmt.Sprintf("%s:%04X", text, at.Port()))
	}
	for line := range strings.Lines(table) {
		if f := strings.Fields(line); len(f) > inode && f[state] == listening && slices.Contains(wanted, f[address]) {
			return "socket:[" + f[inode] + "]"
		}
	}
	return ""
}

func target(fd string) string {
	to, _ := os.Readlink(fd)
	return to
}

func isDatabase(fd string) bool { return strings.HasSuffix(target(fd), "/member/snap/db") }

// volumeOf measures the file system of an open database. etcd reopens the database during a defragmentation, so the descriptor may since
// have been reused for another file.
func volumeOf(fd string) model.Volume {
	volume := volumeAt(fd)
	if !isDatabase(fd) {
		return model.Volume{}
	}
	volume.Leftover = findDefragLeftover(filepath.Join(fd, "../../root"), filepath.Dir(target(fd)))
	return volume
}

func volumeAt(path string) model.Volume {
	var fs syscall.Statfs_t
	if syscall.Statfs(path, &fs) != nil {
		return model.Volume{}
	}
	return model.Volume{Capacity: int64(fs.Blocks) * int64(fs.Frsize), Available: int64(fs.Bavail) * int64(fs.Frsize), AvailableKnown: true}
}
